package bigtable

import (
	"cmp"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/sstable"
)

// Reserved tablet names. Other user tablets are named after their end row, as in METADATA.
const (
	rootTablet     = "root"
	metadataTablet = "metadata"
	lastTablet     = "last" // the user tablet with no end row
)

// A Tablet is the row range [From, To). An empty bound means unbounded.
type Tablet struct{ Name, From, To string }

func (t Tablet) has(row string) bool { return row >= t.From && (t.To == "" || row < t.To) }

// key returns the tablet's row key in METADATA.
func (t Tablet) key() string {
	if t.To == "" {
		return noEnd
	}
	return t.To
}

// noEnd sorts after every valid split point.
const noEnd = "~"

// userTablet returns the user tablet for a row range.
func userTablet(from, to string) Tablet {
	if to == "" {
		return Tablet{lastTablet, from, ""}
	}
	return Tablet{to, from, to}
}

// sameTable reports whether two tablets belong to the same table. Only the user table has more than one.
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

// parent returns the tablet that stores another tablet's location. The root tablet's location is in Chubby.
func parent(name string) string {
	if name == metadataTablet {
		return rootTablet
	}
	return metadataTablet
}

// A Life identifies one process (incarnation) of a tablet server. Its Chubby file and its commit log are named after it.
type Life struct {
	Server engine.NodeID
	N      int
}

func (l Life) String() string { return l.Server.String() + "." + strconv.Itoa(l.N) }

func (l Life) compare(o Life) int {
	return cmp.Or(cmp.Compare(l.Server, o.Server), cmp.Compare(l.N, o.N))
}

func parseLife(name string) (l Life) {
	server, n, _ := strings.Cut(name, ".")
	l.Server, _ = engine.ParseID(server)
	l.N, _ = strconv.Atoi(n)
	return l
}

// A Location maps a tablet to the process that serves it.
type Location struct {
	Tablet Tablet
	At     Life
}

// cell encodes the location as a cell of METADATA or the root tablet.
func (l Location) cell() sstable.Cell {
	return sstable.Cell{Row: l.Tablet.key(), Column: "server", Value: l.At.String()}
}

// locations decodes the cells of the root tablet or METADATA.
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
		all = append(all, Location{t, parseLife(c.Value)})
		from = c.Row
	}
	return all
}

// initialLocations returns the assignment at the start of a run: the root and METADATA tablets on the first server, and user tablets spread
// over the others.
func initialLocations(b *engine.Birth, p *Params) []Location {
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

// initialTables returns a tablet's SSTables at the start of a run. Only the root and METADATA tablets have any.
func initialTables(name string, all []Location, p *Params) []sstable.Table {
	var s sstable.Store
	for _, l := range all {
		if l.Tablet.Name != rootTablet && parent(l.Tablet.Name) == name {
			s.Write(l.cell())
		}
	}
	s.Compact(0, p.filters(), func(sstable.Cell) bool { return false })
	return s.Tables
}
