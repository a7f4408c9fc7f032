package transactions

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

// The room that the stage has for tables from CREATE TABLE.
const (
	maxTablesShown = 2
	maxValueChars  = 16 // for the columns outside the key
	sharedLines    = 7  // for two tables together
	leastLines     = 2
)

// drawTables shows the tables in the settings, until a session creates one. From then on it shows the tables that were used last.
func (s *server) drawTables(card *engine.Card) {
	tables := s.db.AllTables()
	shown := s.tablesInUse(tables)
	switch {
	case shown != nil:
	case s.db.Options.Tables != nil:
		card.Title = "Newest rows"
		s.drawVersions(card, tables, engine.Column{Name: "id", Chars: 14}, tableLines)
		return
	case len(tables) == 0:
		card.Title = "No tables"
		s.drawVersions(card, nil, engine.Column{Name: "key", Chars: 8}, tableLines)
		return
	default:
		shown = tables
	}
	var names []string
	lines := sharedLines
	if len(shown) == 2 { // the first gets what the second doesn't need, and at least half if it needs that
		first, second := len(s.versionsShown(shown[:1], 0)), len(s.versionsShown(shown[1:], 0))
		lines -= min(max(second, leastLines), sharedLines-min(max(first, leastLines), (sharedLines+1)/2))
	}
	for _, table := range shown {
		key, name := engine.Column{Name: cmp.Or(keyHeader(table), "#"), Chars: 8}, engine.Plain(table.Name)
		if d := table.Definition; d != nil && (d.Key == nil || len(d.Key) == 1 && d.Columns[d.Key[0]].Type.IsNumber()) {
			key.Chars = 5
		}
		if len(shown) == 1 {
			card.Title, lines = "Table", tableLines
		} else {
			key.Name = shorten(name, 12)
		}
		w := s.drawVersions(card, db.Catalog{table}, key, lines)
		if values := slices.IndexFunc(w.Columns, func(c engine.Column) bool { return c.Name == "xmin" }) - 1; values < len(table.Columns())-len(table.KeyColumns()) {
			name += " (some columns)"
		}
		names, lines = append(names, name), sharedLines-lines
	}
	card.Title += " " + strings.Join(names, ", ")
}

// tablesInUse picks the tables to show, or nil if none was created. One from the settings counts only if it has been used since the first
// was created.
func (s *server) tablesInUse(tables db.Catalog) db.Catalog {
	first := slices.IndexFunc(tables, func(t sql.Table) bool { return t.Definition != nil })
	if first < 0 {
		return nil
	}
	used, since := make([]db.XID, len(tables)), s.db.Creator(&tables[first])
	use := func(key string, x db.XID) {
		if i := slices.IndexFunc(tables, func(t sql.Table) bool { return t.Has(key) }); i >= 0 {
			used[i] = max(used[i], x)
		}
	}
	for i := range s.db.Heap {
		v := &s.db.Heap[i]
		use(v.Key, max(v.Xmin, v.Xmax))
	}
	for _, t := range slices.Concat(s.graph.Txns, s.db.Running()) {
		for i := range t.Reads {
			use(t.Reads[i].Where.Prefix, t.ID)
		}
	}
	var shown db.Catalog
	var last []db.XID
	for i, table := range tables {
		if x := max(used[i], s.db.Creator(&table)); x > since || table.Definition != nil {
			shown, last = append(shown, table), append(last, x)
		}
	}
	for len(shown) > maxTablesShown {
		i := slices.Index(last, slices.Min(last))
		shown, last = slices.Delete(shown, i, i+1), slices.Delete(last, i, i+1)
	}
	return shown
}

// columnsShown picks a table's columns outside the key. If they are too wide, it prefers those that differ between a row's versions.
func columnsShown(table *sql.Table, versions []*db.Version) (shown []int) {
	for i := range table.Columns() {
		if !slices.Contains(table.KeyColumns(), i) {
			shown = append(shown, i)
		}
	}
	tooWide := func() bool {
		width := 0
		for _, i := range shown {
			width += charsOf(&table.Definition.Columns[i])
		}
		return width > maxValueChars
	}
	for _, keepChanged := range [...]bool{true, false} {
		for at := len(shown) - 1; at >= 0 && tooWide(); at-- {
			changed := false
			for i := 1; i < len(versions) && keepChanged; i++ {
				a, b := versions[i-1], versions[i]
				changed = changed || a.Row == b.Row && cellsOf(table, a)[shown[at]] != cellsOf(table, b)[shown[at]]
			}
			if !changed {
				shown = slices.Delete(shown, at, at+1)
			}
		}
	}
	return shown
}

func charsOf(c *sql.Column) int {
	if c.Type == sql.Integer || c.Type == sql.Boolean {
		return 5
	}
	return 8
}

func cellsOf(table *sql.Table, v *db.Version) []string {
	return table.Cells(sql.Row{Key: v.Key, Value: v.Value, Text: v.Text})
}

// drawVersions shows each row's version chain, and which snapshots see each version. Several tables must have the same columns.
func (s *server) drawVersions(card *engine.Card, tables db.Catalog, key engine.Column, lines int) *engine.Widget {
	versions, columns, shown := s.versionsShown(tables, lines), []engine.Column{key}, []int{1}
	if len(tables) == 1 && tables[0].Definition != nil {
		shown = columnsShown(&tables[0], versions)
		for _, i := range shown {
			c := &tables[0].Definition.Columns[i]
			columns = append(columns, engine.Column{Name: shorten(engine.Plain(c.Name), 10), Chars: charsOf(c)})
		}
	} else if len(tables) == 1 {
		columns = append(columns, engine.Column{Name: tables[0].Value, Chars: 5})
	} else {
		columns = append(columns, engine.Column{Name: "value", Chars: 5})
	}
	columns = append(columns, engine.Column{Name: "xmin", Chars: 4}, engine.Column{Name: "xmax", Chars: 7})
	if s.db.Options.Control != db.Locking {
		columns = append(columns, engine.Column{Name: "visible to", Chars: 9})
	}
	w := card.Table(lines, columns...)
	w.Text = "no rows"
	for i, v := range versions {
		table := tables.Of(v.Key)
		key := engine.Plain(v.Key)
		if i > 0 && versions[i-1].Row == v.Row {
			key = "  ↳"
		} else if table.Definition != nil {
			key = engine.Plain(table.KeyText(v.Key))
		}
		line, cells := w.Row(key), cellsOf(table, v)
		for _, column := range shown {
			cell := line.Cell(plainLine(cells[column]))
			if !v.Aborted && !s.db.IsRunning(v.Xmin) && (!v.Superseded() || s.db.IsRunning(v.Xmax)) {
				cell.Mark = engine.Committed
			}
		}
		if xmin, mark := line.Cell(v.Xmin.String()), s.markOf(v.Xmin, v.Aborted); mark != engine.Committed {
			xmin.Mark = mark
		}
		xmax := line.Cell("")
		if v.Superseded() {
			xmax.Text = v.Xmax.String()
		}
		if s.db.IsRunning(v.Xmax) {
			if xmax.Mark = engine.Doubtful; v.LockOnly {
				xmax.Text = s.lockers(v)
			}
		}
		if s.db.Options.Control != db.Locking {
			line.Cell(strings.Join(s.viewers(v), " "))
		}
	}
	return w
}

// markOf shows the state of the transaction that wrote a version.
func (s *server) markOf(writer db.XID, aborted bool) engine.Mark {
	switch {
	case aborted:
		return engine.Undone
	case s.db.IsRunning(writer):
		return engine.Doubtful
	}
	return engine.Committed
}

// viewers names the transactions whose next statement would see a version. One that has not taken a snapshot yet is left out.
func (s *server) viewers(v *db.Version) (names []string) {
	for _, t := range s.db.Txns {
		if t.Level <= sql.ReadCommitted && len(t.WaitsFor) == 0 {
			t.Snapshot = s.db.Clock
		}
		if t.State == anomaly.Running && t.Command > 0 && s.db.Visible(&t, v) {
			names = append(names, t.ID.String())
		}
	}
	return names
}

// dead reports whether no transaction can see a version any more.
func (s *server) dead(v *db.Version) bool {
	return v.Aborted || v.Superseded() && !s.db.IsRunning(v.Xmax) && s.viewers(v) == nil
}

// versionsShown returns the tables' versions by key and then by age. If there are more than room, the oldest dead ones are left out. Of
// the tables in the setting tables, which may be large, only the newest versions are shown.
func (s *server) versionsShown(tables db.Catalog, room int) (versions []*db.Version) {
	for i := range s.db.Heap {
		if v := &s.db.Heap[i]; tables.Of(v.Key) != nil {
			versions = append(versions, v)
		}
	}
	excess := len(versions) - room
	versions = slices.DeleteFunc(versions, func(v *db.Version) bool {
		drop := excess > 0 && (s.db.Options.Tables != nil && !strings.HasPrefix(v.Key, sql.Created) || s.dead(v))
		if drop {
			excess--
		}
		return drop
	})
	// The stage cuts a long table short, so in a created one the rows in use come first.
	quiet := func(v *db.Version) bool {
		return excess > 0 && strings.HasPrefix(v.Key, sql.Created) && v.ID == v.Row && v.Xmax == 0 && !s.db.IsRunning(v.Xmin)
	}
	order.Sort(len(versions), func(i, j int) bool {
		a, b := versions[i], versions[j]
		switch table := tables.Of(a.Key); {
		case quiet(a) != quiet(b):
			return quiet(b)
		case a.Key == b.Key:
			return a.Row < b.Row || a.Row == b.Row && a.ID < b.ID
		case table.Has(b.Key):
			return table.KeyBefore(a.Key, b.Key)
		}
		return a.Key < b.Key
	}, func(i, j int) { versions[i], versions[j] = versions[j], versions[i] })
	return versions
}
