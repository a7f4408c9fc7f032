package bigtable

import (
	"cmp"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sstable"
)

// The tablets that say where others are. User tablets are named by the row before which they end, as in METADATA.
const (
	rootTablet     = "root"
	metadataTablet = "metadata"
	lastTablet     = "last" // it has no end
)

// A Tablet is a range of rows: those from From on, and before To. "" is no bound.
type Tablet struct{ Name, From, To string }

func (t Tablet) has(row string) bool { return row >= t.From && (t.To == "" || row < t.To) }

// key is the tablet's row in METADATA.
func (t Tablet) key() string {
	if t.To == "" {
		return noEnd
	}
	return t.To
}

// noEnd is after all rows that a border may be.
const noEnd = "~"

// userTablet is one of those that clients read and write.
func userTablet(from, to string) Tablet {
	if to == "" {
		return Tablet{lastTablet, from, ""}
	}
	return Tablet{to, from, to}
}

// sameTable tells whether two tablets are of one table: only user tablets are split.
func sameTable(a, b string) bool {
	level := func(name string) int {
		switch name {
		case rootTablet:
			return 0
		case metadataTablet:
			return 1
		}
		return 2
	}
	return level(a) == level(b)
}

// parent is the tablet that says where another is; that of the root is in Chubby.
func parent(name string) string {
	if name == metadataTablet {
		return rootTablet
	}
	return metadataTablet
}

// A Life is one process of a tablet server. Its file in Chubby and its log in GFS bear its name.
type Life struct {
	Server engine.NodeID
	N      int
}

func (l Life) String() string { return l.Server.String() + "." + strconv.Itoa(l.N) }

func (l Life) compare(o Life) int {
	return cmp.Or(cmp.Compare(l.Server, o.Server), cmp.Compare(l.N, o.N))
}

func lifeOf(name string) (l Life) {
	server, n, _ := strings.Cut(name, ".")
	l.Server, _ = engine.ParseID(server)
	l.N, _ = strconv.Atoi(n)
	return l
}

// A Location says which process serves a tablet.
type Location struct {
	Tablet Tablet
	At     Life
}

// cell is what METADATA, or the root tablet, has of a location.
func (l Location) cell() sstable.Cell {
	return sstable.Cell{Row: l.Tablet.key(), Column: "server", Value: l.At.String()}
}

// locations are all that the root tablet or METADATA says.
func locations(of string, cells []sstable.Cell) (all []Location) {
	from := ""
	for _, c := range cells {
		t := Tablet{Name: metadataTablet}
		if of == metadataTablet {
			to := c.Row
			if to == noEnd {
				to = ""
			}
			t = userTablet(from, to)
		}
		all = append(all, Location{t, lifeOf(c.Value)})
		from = c.Row
	}
	return all
}

// first is where all tablets are when a run begins: the root and METADATA with the first server, the others with the rest.
func first(b *engine.Birth, p *Params) []Location {
	servers := b.Of('s')
	at := func(i int) Life { return Life{servers[i], 1} }
	all := []Location{{Tablet{Name: rootTablet}, at(0)}, {Tablet{Name: metadataTablet}, at(0)}}
	from := ""
	for i := range len(p.borders()) + 1 {
		to := ""
		if i < len(p.borders()) {
			to = p.borders()[i]
		}
		all = append(all, Location{userTablet(from, to), at(1 + i%(len(servers)-1))})
		from = to
	}
	return all
}

// firstTables are what a tablet begins with: the root and METADATA say where the others are.
func firstTables(name string, all []Location, p *Params) []sstable.Table {
	var s sstable.Store
	for _, l := range all {
		if l.Tablet.Name != rootTablet && parent(l.Tablet.Name) == name {
			s.Write(l.cell())
		}
	}
	s.Compact(0, p.filters(), func(sstable.Cell) bool { return false })
	return s.Tables
}
