package sql

import (
	_ "embed"
	"maps"
	"slices"
	"strconv"
	"sync"
)

//go:embed testdata/setup.sql
var setup string

// A database runs statements for one session, without transactions.
type database struct {
	tables    []Table
	rows      map[string][]Row
	sequences map[int]int
	usedIndex bool // the last statement did
}

func (d *database) Setting(string) (string, Error) { return "read committed", Error{} }
func (d *database) TransactionID() int             { return 700 }

func (d *database) NextValue(column int) int {
	d.sequences[column]++
	return d.sequences[column]
}

var loaded = sync.OnceValue(func() *database {
	d := &database{tables: []Table{accounts, doctors}, rows: map[string][]Row{}}
	if a := d.answer(Split(setup)); a.err.Failed() {
		panic(a)
	}
	return d
})

func newDatabase() *database {
	return &database{tables: slices.Clone(loaded().tables), rows: maps.Clone(loaded().rows), sequences: map[int]int{}}
}

// answer runs statements until one fails.
func (d *database) answer(statements []string) (a answer) {
	for _, text := range statements {
		s, err := Parse(text, d.tables...)
		if a, d.usedIndex = (answer{err: err}), s.Where.Keys != nil; !err.Failed() {
			a = d.run(&s)
		}
		if a.err.Failed() {
			break
		}
	}
	return a
}

func (d *database) run(s *Statement) (a answer) {
	var rows []Row
	switch a.tag = s.Kind.String(); s.Kind {
	case Select:
		rows, a.err = d.scan(s)
	case Insert:
		a.tag += " 0"
		rows, a.err = d.insert(s)
	case Update, Delete:
		rows, a.err = d.change(s)
	case CreateTable:
		if slices.ContainsFunc(d.tables, func(t Table) bool { return t.Name == s.Schema.Name }) && !s.IfExists {
			return answer{err: Error{Code: "42P07", Message: "relation " + named(s.Schema.Name) + " already exists"}}
		}
		d.tables = append(d.tables, s.Schema)
		return a
	default:
		return a
	}
	count := len(rows)
	if s.Outputs != nil && !a.err.Failed() {
		a.columns, a.cells, a.err = s.Result(rows, d)
		count = len(a.cells)
	}
	a.tag += " " + strconv.Itoa(count)
	return a
}

func (d *database) scan(s *Statement) (rows []Row, _ Error) {
	all := d.rows[s.Schema.Name]
	if s.Schema.Name == "" {
		all = []Row{{}}
	}
	for _, r := range all {
		if s.Enough(0) || !s.Sorts() && s.Enough(len(rows)) {
			break
		}
		if ok, err := s.Where.Test(r); err.Failed() {
			return nil, err
		} else if ok {
			rows = append(rows, r)
		}
	}
	if !s.Sorts() {
		return rows, Error{}
	}
	positions, err := s.Sort(rows, d)
	var ordered []Row
	for _, i := range positions {
		ordered = append(ordered, rows[i])
	}
	return ordered, err
}

func (d *database) holder(t Table, key string) int {
	return slices.IndexFunc(d.rows[t.Name], func(r Row) bool { return r.Key == key })
}

// replace removes a key's row, if there is one, and adds the given rows.
func (d *database) replace(t Table, key string, rows ...Row) Error {
	d.rows[t.Name] = slices.DeleteFunc(slices.Clone(d.rows[t.Name]), func(r Row) bool { return r.Key == key })
	for _, r := range rows {
		if d.holder(t, r.Key) >= 0 {
			return t.Duplicate(r.Key)
		}
		d.rows[t.Name] = append(d.rows[t.Name], r)
	}
	return Error{}
}

func (d *database) insert(s *Statement) (rows []Row, err Error) {
	if s.Query != nil {
		var matched []Row
		if matched, err = d.scan(s.Query); !err.Failed() {
			err = s.Fill(matched, d)
		}
	}
	for i := 0; i < len(s.Values) && !err.Failed(); i++ {
		var r Row
		if r, err = s.NewRow(i, d); !s.Schema.HasKey() {
			r.Key += strconv.Itoa(len(d.rows[s.Schema.Name]))
		}
		replaced, stores := "none", true
		if at := d.holder(s.Schema, r.Key); at >= 0 && s.OnConflict != RaiseError && !err.Failed() {
			old := d.rows[s.Schema.Name][at]
			if replaced, stores = old.Key, s.OnConflict == DoUpdate; stores {
				stores, err = s.Updates(old, r, d)
			}
			if stores {
				r, err = s.Updated(old, r, d)
			}
		}
		if stores && !err.Failed() {
			rows, err = append(rows, r), d.replace(s.Schema, replaced, r)
		}
	}
	return rows, err
}

func (d *database) change(s *Statement) (rows []Row, _ Error) {
	for _, r := range d.rows[s.Schema.Name] {
		key := r.Key
		ok, err := s.Where.Test(r)
		if ok && s.Kind == Delete {
			d.replace(s.Schema, key)
		} else if ok {
			if r, err = s.Updated(r, Row{}, d); !err.Failed() {
				err = d.replace(s.Schema, key, r)
			}
		}
		if err.Failed() {
			return nil, err
		}
		if ok {
			rows = append(rows, r)
		}
	}
	return rows, Error{}
}
