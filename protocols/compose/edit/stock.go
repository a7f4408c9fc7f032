package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/design"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// A reservation takes one item from a counter, and records that in a row with the request's ID. The row makes both the reservation and
// its compensation safe to repeat.
const (
	reservationsTable, itemsTable = "reservations", "items:integer"

	stockRow   = "items/widget:10000" // more than any load on the canvas orders
	reserveSQL = "INSERT INTO reservations VALUES ('$id', 'reserved') ON CONFLICT DO NOTHING"
	takeSQL    = "UPDATE items SET value = value - 1 WHERE id = 'widget' AND value > 0 RETURNING value"
)

func runsSQL(statement string) func(*plan.Step) bool {
	return func(s *plan.Step) bool {
		return s.Verb == design.Call && len(s.Command) > 1 && s.Command[0].Value == "sql" && s.Command[1].Value == statement
	}
}

// reserving returns the transaction in which a step reserves stock, or nil.
func (d *document) reserving(s *plan.Step) *plan.Step {
	if !runsSQL(reserveSQL)(s) {
		return nil
	}
	for _, t := range slices.Backward(d.plan.Steps[:s.Index]) {
		if t.Verb == design.Transaction && s.Line <= t.LastLine && find(t, runsSQL(takeSQL)) != nil {
			return t
		}
	}
	return nil
}

// reservationLabel names a reservation by its purpose, which "insert, update" would hide.
func reservationLabel(own [][]*plan.Step) string {
	if slices.ContainsFunc(own, func(call []*plan.Step) bool { return len(call[0].Command) > 0 && call[0].Command[0].Value == "delete" }) {
		return "reserve, release"
	}
	return "reserve stock"
}

func (d *document) reservation(db *plan.Part) effect {
	row := "key=$id"
	if d.tables(db)[0] != reservationsTable {
		row += " table=" + reservationsTable
	}
	release := append([]string{d.call(db, "delete "+row, "")}, block("above 0", d.call(db, "update key=widget add=1 table=items", ""))...)
	return effect{read: d.call(db, "select "+row, ""), undo: strings.Join(block("transaction "+db.Name, release...), "\n")}
}

func (at site) offerReservation(db *plan.Part) {
	d := at.d
	if d.tables(db) == nil || at.h != nil && at.h.Verb != design.On || find(at.h, func(s *plan.Step) bool { return s.Part == db && writesSQL(s) }) != nil {
		return
	}
	fields, _ := engine.Describe(d.plan.Settings.Params[db.Index])
	tables, rows := fields[engine.FieldIndex(fields, "tables")], fields[engine.FieldIndex(fields, "rows")]
	declared, stock := strings.Split(tables.Value, ","), option(d.words(d.partLine(db)), rows.Name)
	if own := option(d.words(d.partLine(db)), tables.Name); (own == "" || own == newTables) && stock == "" && !slices.ContainsFunc(d.plan.Steps, targets(db.Name)) {
		declared = nil // nothing needs the default tables
	}
	for _, table := range []string{reservationsTable, itemsTable} {
		if name, _, _ := strings.Cut(table, ":"); slices.Contains(declared, table) {
			continue
		} else if slices.Contains(d.tables(db), name) { // with another type
			return
		}
		declared = append(declared, table)
	}
	if stock == "" || stock == none {
		stock = stockRow
	} else if !strings.Contains(stock, "items/widget:") {
		stock += "," + stockRow
	}
	take := append([]string{at.statement(db, "take-stock")}, block("missing", `fail "out of stock"`)...)
	write := at.write(false, block("transaction "+db.Name, append([]string{at.statement(db, "reserve")}, block("above 0", take...)...)...)...)
	at.offerPattern(db, "reserve", "One transaction takes an item from the stock, and records the reservation.", usual, func() {
		d.setOption(d.partLine(db), tables, strings.Join(declared, ","))
		d.setOption(d.partLine(db), rows, stock)
		write()
	})
	at.last().unlisted = !d.isShop()
}

// isShop reports whether the design takes payments, or keeps stock already.
func (d *document) isShop() bool {
	return slices.ContainsFunc(d.plan.Parts, func(p *plan.Part) bool { return templateOf(p.Kind).role == providerRole }) ||
		slices.ContainsFunc(d.plan.Steps, runsSQL(reserveSQL))
}
