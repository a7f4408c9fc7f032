package bigtable

import "quorumlab/protocols/engine"

type (
	clientForm struct {
		Client engine.NodeID `arg:"true" optional:"true"`
	}
	tabletForm struct {
		Tablet string `arg:"true" min:"1" max:"16"`
	}
	serverForm struct {
		Tablet string        `min:"1" max:"16"`
		On     engine.NodeID `optional:"true"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("trips", "how many round trips a client's last operation needed to locate its tablet", func(g *engine.Global, f clientForm) int64 {
			return maxOverClients(g, f.Client, func(c *client) int { return c.roundTrips })
		}).Said("round trips[ by {client}] to locate the tablet").Labeled("round trips to locate a tablet").Aliased("round-trips"),
		engine.Measure("places", "how many lookups a client's last read needed, counting the memtable and each SSTable searched", func(g *engine.Global, f clientForm) int64 {
			return maxOverClients(g, f.Client, func(c *client) int { return c.lookups })
		}).Said("memtable and SSTable lookups in the last read[ by {client}]").Labeled("lookups in the last read").Aliased("lookups"),
		engine.Measure("tables", "how many SSTables a tablet has", func(g *engine.Global, f tabletForm) int64 {
			if k := stored(g, f.Tablet); k != nil {
				return int64(len(k.Tables))
			}
			return 0
		}).Said("SSTables in tablet {tablet}").Labeled("SSTables in a tablet").Aliased("sstables"),
		engine.Measure("rewritten", "write amplification: how many cells a tablet's compactions have written per 100 new cells", func(g *engine.Global, f tabletForm) int64 {
			if k := stored(g, f.Tablet); k != nil && k.Fresh > 0 {
				return int64(100 * k.Wrote / k.Fresh)
			}
			return 0
		}).Said("cells written by compactions of tablet {tablet} per 100 new cells").Labeled("write amplification (%)").Aliased("write-amplification"),
		engine.When("serves", "whether a tablet is being served", func(g *engine.Global, f serverForm) bool {
			for id, s := range engine.Each[*server](g) {
				if (f.On == 0 || f.On == id) && s.serves(f.Tablet, "") != nil {
					return true
				}
			}
			return false
		}).Said("{on|a server} is serving tablet {tablet} / tablet {tablet} is not served by {on|any server}").Labeled("a tablet is served").Now(),
	}
}

// maxOverClients returns a client's value, or the maximum over all clients if of is 0.
func maxOverClients(g *engine.Global, of engine.NodeID, number func(*client) int) int64 {
	highest := 0
	for id, c := range engine.Each[*client](g) {
		if of == 0 || of == id {
			highest = max(highest, number(c))
		}
	}
	return int64(highest)
}

func stored(g *engine.Global, name string) *Stored {
	for _, f := range engine.Each[*gfs](g) {
		return f.tablet(name)
	}
	return nil
}
