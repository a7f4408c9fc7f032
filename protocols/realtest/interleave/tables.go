package main

import (
	"fmt"
	"strings"
)

// A table has a definition, and the parts that its statements are made of. In those, # stands for a small integer, ? for a key that
// is probably free, $ for a decimal and @ for a string. A ~ follows a key column that must not use the index: see pinPlan.
type table struct {
	name, columns, rows string
	key                 string // the primary key's columns, if it has one
	order               string // an ORDER BY without ties
	byKey               []string
	// The conditions of one group have no column in common with another's, so the planner finds no contradiction in a conjunction.
	conditions                [2][]string
	lists, aggregates         []string
	assignments, keyChanges   []string
	inserts                   map[string]string // a row for each column list
	upserts, queries, sources []string          // DO UPDATE actions, whole SELECTs, and SELECTs for INSERT
}

var item = table{
	name:    "item",
	columns: "id int PRIMARY KEY, tag text NOT NULL DEFAULT 'c', price numeric(6,2) CHECK (price >= 0), qty int",
	rows:    "(1, 'a', 1.5, 1), (2, 'b', 2.25, 2), (3, 'a', 4, NULL), (4, 'c', NULL, 4)",
	key:     "id", order: "id~",
	byKey: []string{"id = #", "id = #", "id = #", "id IN (#, #)"},
	conditions: [2][]string{
		{"qty > #", "qty <= #", "qty IS NULL", "qty % 2 = 0", "qty NOT IN (#, #)", "price < $", "price * qty >= #", "NOT price > $", "price BETWEEN 1 AND $"},
		{"tag = @", "tag <> @", "tag IN (@, @)", "(tag = @ OR qty = #)", "id~ > #", "(id~ = # OR id~ = #)"},
	},
	lists:       []string{"*", "*", "id, qty", "tag, price AS p", "id, price * qty AS total", "coalesce(qty, 0) + 1 AS n"},
	aggregates:  []string{"count(*)", "count(qty) AS n, sum(price)", "sum(qty * price) AS total", "min(price), max(tag)", "avg(qty)"},
	assignments: []string{"qty = qty + 1", "qty = #", "qty = NULL", "price = price - $", "price = price * 1.1", "tag = @, qty = qty - 1", "tag = @, price = $"},
	keyChanges:  []string{"id = #", "id = id + 2", "id = id + 1, qty = 0", "id = id"},
	inserts:     map[string]string{"": "(?, @, $, #)", " (id, qty)": "(?, #)", " (tag, id, price)": "(@, #, $)"},
	upserts:     []string{"qty = item.qty + 1", "price = excluded.price, tag = excluded.tag", "qty = excluded.qty WHERE item.tag = @"},
	queries: []string{"SELECT tag, count(*), sum(qty) FROM item GROUP BY tag ORDER BY tag", "SELECT i.tag AS t, i.qty FROM item AS i WHERE i.id = #",
		"SELECT id, price FROM item ORDER BY price DESC, id LIMIT 2"},
}

// others are the tables of which a run has one besides item.
var others = []table{{
	name:    "sale",
	columns: "class int NOT NULL, amount int, paid boolean DEFAULT false",
	rows:    "(1, 1, true), (1, 2, false), (2, 3, NULL), (2, 3, NULL)",
	order:   "class, amount DESC, paid",
	conditions: [2][]string{
		{"class = #", "class = 1", "class = 2", "class <> 1"},
		{"paid", "NOT paid", "paid IS NOT NULL", "amount < #", "(amount = # OR paid)"},
	},
	lists:       []string{"*", "amount", "class AS c, amount * 0.5 AS half"},
	aggregates:  []string{"sum(amount)", "sum(amount) AS total, count(*) AS n", "max(amount) - min(amount)"},
	assignments: []string{"amount = amount + #", "paid = true", "paid = NOT paid", "class = 3 - class", "class = amount, amount = class"},
	inserts:     map[string]string{"": "(#, #, true)", " (class, amount)": "(2, #)", " (class)": "(1)"},
	queries:     []string{"SELECT class, sum(amount) AS total FROM sale GROUP BY class HAVING count(*) > 1 ORDER BY 1"},
	sources:     []string{"SELECT 1, sum(amount) FROM sale WHERE class = 2", "SELECT 2, sum(amount) FROM sale WHERE class = 1", "SELECT id, qty FROM item WHERE id = #"},
}, {
	name:    "slot",
	columns: "room int, day int, guest varchar(8), PRIMARY KEY (room, day)",
	rows:    "(1, 1, 'a'), (1, 2, NULL), (2, 1, 'b')",
	key:     "room, day", order: "room~, day",
	byKey: []string{"room = 1 AND day = 1", "room = 1 AND day = 2", "day = 1 AND room = 2", "room = 2 AND day = #", "room IN (1, 2) AND day = 1"},
	conditions: [2][]string{
		{"guest IS NULL", "guest = @", "guest > @"},
		{"room~ = 1", "day~ = #", "day~ < room~ + 1"},
	},
	lists:       []string{"*", "guest", "room * 10 + day AS code"},
	aggregates:  []string{"count(*)", "count(guest)"},
	assignments: []string{"guest = @", "guest = NULL"},
	keyChanges:  []string{"day = day + 1", "room = 3 - room"},
	inserts:     map[string]string{"": "(2, #, @)", " (day, room)": "(#, 1)"},
	upserts:     []string{"guest = excluded.guest", "guest = @ WHERE slot.guest IS NULL"},
	queries:     []string{"SELECT DISTINCT s.guest FROM slot s ORDER BY 1"},
}, {
	name:    "purse",
	columns: "name text PRIMARY KEY, cash numeric NOT NULL, debt bigint DEFAULT 0, CHECK (cash >= debt)",
	rows:    "('a', 5.00, 0), ('b', 2.5, 1)",
	key:     "name", order: "debt, cash, name",
	byKey: []string{"name = @", "name = @", "name IN (@, @)"},
	conditions: [2][]string{
		{"cash > $", "cash - debt < #"},
		{"debt = 0", "debt <> 0"},
	},
	lists:       []string{"*", "cash", "name, cash - debt AS net"},
	aggregates:  []string{"sum(cash)", "sum(cash) - sum(debt) AS net", "avg(cash)"},
	assignments: []string{"cash = cash - 1.00", "cash = cash + $", "debt = debt + 1", "debt = cash", "cash = cash / 2"},
	keyChanges:  []string{"name = @"},
	inserts:     map[string]string{"": "(@, $, 1)", " (name, cash)": "(@, $)"},
	upserts:     []string{"cash = purse.cash + excluded.cash"},
	queries:     []string{"SELECT p.name AS who FROM purse p WHERE p.cash > 2 ORDER BY who DESC"},
}}

// setup returns the statements that create and fill the run's tables.
func (w *workload) setup() (statements []string) {
	for _, t := range w.created {
		statements = append(statements, "CREATE TABLE "+t.name+" ("+t.columns+")", "INSERT INTO "+t.name+" VALUES "+t.rows)
	}
	return statements
}

// finalReads returns the statements that show what the run has left.
func (w *workload) finalReads() (statements []string) {
	if !w.tables {
		return []string{"SELECT * FROM kv"}
	}
	for _, t := range w.created {
		statements = append(statements, "SELECT "+w.systemColumns()+"* FROM "+t.name)
	}
	return statements
}

func (w *workload) systemColumns() string {
	switch {
	case w.xmax:
		return "xmin, xmax, "
	case w.xmin && !w.crashes: // recovery can reuse an ID that is not in the WAL, and the model forgets subtransactions' IDs
		return "xmin, "
	}
	return ""
}

// tableAccess returns a statement on a created table.
func (w *workload) tableAccess() string {
	t := w.created[0]
	if w.oneIn(2) {
		t = w.created[len(w.created)-1]
	}
	return w.fill(w.template(t))
}

func (w *workload) template(t *table) string {
	from := " FROM " + t.name
	switch kind := w.IntN(20); {
	case w.xmax && w.oneIn(8):
		return "SELECT txid_current()"
	case w.rowLocks && w.oneIn(3):
		return "SELECT " + w.list(t) + from + w.tableWhere(t) + w.orderBy(t) + w.lockingClause()
	case w.keyUpdates && t.key != "" && w.oneIn(3):
		return "UPDATE " + t.name + " SET " + w.pick(t.keyChanges...) + w.tableWhere(t) + w.tableReturning(t)
	case kind < 4 || kind < 7 && w.xmax:
		return "SELECT " + w.list(t) + from + w.tableWhere(t) + w.orderBy(t)
	case kind < 7:
		return "SELECT " + w.pick(t.aggregates...) + from + w.tableWhere(t)
	case kind < 8:
		return w.pick(t.queries...)
	case kind < 9:
		return "SELECT " + w.list(t) + from + w.tableWhere(t) + w.orderBy(t) + " FOR UPDATE"
	case kind < 15:
		return "UPDATE " + t.name + " SET " + w.pick(t.assignments...) + w.tableWhere(t) + w.tableReturning(t)
	case kind < 19:
		return w.tableInsert(t) + w.tableReturning(t)
	}
	return "DELETE" + from + w.tableWhere(t) + w.tableReturning(t)
}

func (w *workload) list(t *table) string {
	if w.xmax || w.oneIn(3) {
		return w.systemColumns() + w.pick(t.lists...)
	}
	return w.pick(t.lists...)
}

func (w *workload) orderBy(t *table) string {
	if !w.oneIn(4) {
		return ""
	}
	return " ORDER BY " + t.order + w.pick("", " DESC", " LIMIT 1", " LIMIT 2")
}

func (w *workload) tableReturning(t *table) string {
	if w.oneIn(6) || w.xmax && w.oneIn(3) {
		return " RETURNING " + w.list(t)
	}
	return ""
}

func (w *workload) tableWhere(t *table) string {
	first, second := w.pick(t.conditions[0]...), w.pick(t.conditions[1]...)
	switch {
	case t.key != "" && (w.keyed || w.oneIn(2)):
		return " WHERE " + w.pick(t.byKey...) + w.pick("", "", "", " AND "+first)
	case w.oneIn(8):
		return ""
	}
	return " WHERE " + w.pick(first, first, second, first+" AND "+second, first+" OR "+second)
}

func (w *workload) tableInsert(t *table) string {
	insert := "INSERT INTO " + t.name
	if t.sources != nil && w.oneIn(3) {
		return insert + " " + w.pick(t.sources...)
	}
	columns := w.pick(sortedKeys(t.inserts)...)
	insert += columns + " VALUES " + t.inserts[columns] + strings.Repeat(", "+t.inserts[columns], w.IntN(3))
	if t.key == "" || w.oneIn(2) {
		return insert
	}
	return insert + " ON CONFLICT " + w.pick("DO NOTHING", "("+t.key+") DO UPDATE SET "+w.pick(t.upserts...))
}

// fill replaces a template's placeholders with random constants.
func (w *workload) fill(template string) string {
	var sql strings.Builder
	for _, c := range template {
		switch c {
		case '?':
			fmt.Fprint(&sql, 4+w.IntN(5))
		case '#':
			fmt.Fprint(&sql, 1+w.IntN(5))
		case '$':
			sql.WriteString(w.pick("0.5", "1.25", "2.00", "3.335"))
		case '@':
			sql.WriteString(w.pick("'a'", "'b'", "'c'", "'d'"))
		default:
			sql.WriteRune(c)
		}
	}
	return sql.String()
}
