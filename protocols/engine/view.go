package engine

import (
	"reflect"

	"quorumlab/protocols/engine/say"
)

// View is what a node fills to be shown. It is called for shown frames, and, in brief, after each step of a run that is
// watched: then only status, epoch and tally matter, and rows are dropped.
type View struct {
	pic   Picture
	brief bool
	scope string
	guest Glancer
}

// Picture is what a View holds.
type Picture struct {
	Status  string
	Epoch   int64
	Epochal bool // Epoch was said
	Tally   string
	Locked  bool
	Tier    int
	Place   int
	Places  []PerMillion // on the ring of keys
	Keys    []KeyAt
	Fields  []NamedValue
	Clocks  []Clock
	Rows    []*Row
}

// A KeyAt is a key, and how far round the ring of keys it lies, from the top.
type KeyAt struct {
	Name string
	At   PerMillion
}

// A NamedValue is one line of an inspector.
type NamedValue struct{ Name, Value string }

// A Clock is a timer that runs inside the engine, driven by a timer of the kernel's: Elapsed of Total had gone by when
// the driving timer was armed.
type Clock struct {
	Name           string
	By             any
	Elapsed, Total Duration
	Scope          string // of By, where an embedded engine has armed it
}

// A Mark says how sure a cell is.
type Mark string

// The marks of a cell.
const (
	Unmarked  Mark = ""
	Committed Mark = "committed" // settled: drawn filled
	Doubtful  Mark = "doubt"
	Undone    Mark = "undone"
	LockedBy  Mark = "locked"
	Copy      Mark = "copy" // of a range of keys: it belongs to another, for whom this one keeps a copy
)

// A Row is one row of a panel: cells from left to right. In a keyspace and a waterfall a cell reaches from its At to that of
// the next, the last one to Bar, and a cell without text is a gap.
type Row struct {
	Panel string
	Name  string // "" is the node's id
	Bar   int    // a line after that cell's At: a commit point; 0 for none
	Unit  string // of a chart: what its numbers are of, such as "ms"; "" for amounts
	Cells []Cell
}

// A Cell is one value; At is its place in the row, from 1, where that means something (an index in a log).
type Cell struct {
	Text  string
	Epoch int64 // 0 for none
	Mark  Mark
	At    int
}

// Brief tells that only status, epoch and tally are asked for.
func (v *View) Brief() bool { return v.brief }

// Status names one of the protocol's statuses.
func (v *View) Status(name string) { v.pic.Status = name }

// Epoch is the node's term, ballot or view, or another number that tells whose messages are whose. It gives the node its ink,
// and stands beside it after the protocol's word for it, as in "term 3".
func (v *View) Epoch(n int64) { v.pic.Epoch, v.pic.Epochal = n, true }

// Tally is a count that matters now, beside the status: v.Tally("% of % votes", 2, 5). % is as in Note.
func (v *View) Tally(format string, args ...any) {
	var room [64]byte // a tally is set after every step
	v.pic.Tally = string(appendNote(room[:0], format, args))
}

// Locked says that the node holds something that others wait for.
func (v *View) Locked() { v.pic.Locked = true }

// Tier is the node's level in the layouts Star and Tiers, from 0. The others have no levels.
func (v *View) Tier(n int) { v.pic.Tier = n }

// Place orders the nodes in the layouts Chain, Tiers and Keyspace. Where it is equal, and in the others, they stand in the
// order of their names.
func (v *View) Place(n int) { v.pic.Place = n }

// Places are where the node has its places on the ring of keys, each so far round it from the top. Where nodes have places, they stand
// within that ring, whatever the layout is otherwise.
func (v *View) Places(at ...PerMillion) {
	if !v.brief {
		v.pic.Places = append(v.pic.Places, at...)
	}
}

// Key is a key that the node has, and where on that ring it lies.
func (v *View) Key(name string, at PerMillion) {
	if !v.brief {
		v.pic.Keys = append(v.pic.Keys, KeyAt{Plain(name), at})
	}
}

// Field is one line of the inspector. What in a value is not printable is escaped, as everywhere in a picture.
func (v *View) Field(name string, value any) {
	if !v.brief {
		v.pic.Fields = append(v.pic.Fields, NamedValue{name, Plain(string(appendValue(nil, reflect.ValueOf(value), displayed)))})
	}
}

// Fieldf is one line of the inspector, put together as in Note.
func (v *View) Fieldf(name, format string, args ...any) {
	if !v.brief {
		v.pic.Fields = append(v.pic.Fields, NamedValue{name, string(appendNote(nil, format, args))})
	}
}

// Clock shows a timer that runs inside the engine, counted by the armed timer by (which is then not shown itself).
func (v *View) Clock(name string, by any, elapsed, total Duration) {
	if !v.brief {
		v.pic.Clocks = append(v.pic.Clocks, Clock{name, by, elapsed, total, v.scope})
	}
}

// In lets an embedded engine add what it shows, as Out.In lets it step. Of status, epoch and tally the last word counts.
func (v *View) In(scope string, sub Viewer) {
	was := v.scope
	v.scope += scope
	sub.View(v)
	v.scope = was
}

// Row adds a row to a declared panel and returns it to be filled. For data that the stage shows too, use [View.Widget].
func (v *View) Row(panel string) *Row {
	r := &Row{Panel: panel}
	if !v.brief {
		v.pic.Rows = append(v.pic.Rows, r)
	}
	return r
}

// Cell adds a cell at the end of the row.
func (r *Row) Cell(text string, epoch int64, mark Mark) {
	r.Cells = append(r.Cells, Cell{Text: Plain(text), Epoch: epoch, Mark: mark, At: len(r.Cells) + 1})
}

// Stretch adds what lasts from one place to before another, for panels that draw that; a gap to the one before is left free.
func (r *Row) Stretch(from, to int, text string, mark Mark) {
	if len(r.Cells) > 0 && r.Bar < from {
		r.Cells = append(r.Cells, Cell{At: r.Bar})
	}
	r.Cells, r.Bar = append(r.Cells, Cell{Text: Plain(text), Mark: mark, At: from}), to
}

// Look is the picture of a node: its own, or its fields. brief: status, epoch and tally only.
func Look(n Node, brief bool) Picture {
	v := View{brief: brief}
	if x, ok := n.(Viewer); ok {
		x.View(&v)
		return v.pic
	}
	if brief {
		return v.pic
	}
	x := reflect.ValueOf(n)
	if x.Kind() != reflect.Pointer || x.Elem().Kind() != reflect.Struct {
		return v.pic
	}
	x = x.Elem()
	for i := range x.NumField() {
		if f := x.Type().Field(i); !f.Anonymous {
			v.pic.Fields = append(v.pic.Fields, NamedValue{Hyphens(f.Name), Plain(displayField(x, i))})
		}
	}
	return v.pic
}

// TextOf prints a message, timer, command, result or fact whole: Text(), or its kind and its fields. Fields tagged
// id:"true" are printed by [IDText].
func TextOf(x any) string {
	if t, ok := x.(Texter); ok {
		return t.Text()
	}
	v := reflect.ValueOf(x)
	if !v.IsValid() {
		return "nothing"
	}
	if v.Kind() == reflect.Pointer && !v.IsNil() {
		v = v.Elem()
	}
	s := KindOf(x)
	if v.Kind() != reflect.Struct {
		return say.Sprintf("%s %s", s, Quote(Format(v)))
	}
	for i := range v.NumField() {
		if f := v.Type().Field(i); f.Name != "_" {
			s += " " + Hyphens(f.Name) + "=" + Quote(displayField(v, i))
		}
	}
	return s
}
