package bigtable

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// Protocol is the Bigtable engine.
var Protocol = engine.Protocol{
	Name:  "bigtable",
	Title: "Bigtable",
	About: "Bigtable is Google's distributed store for sorted rows, which it splits into tablets and assigns to tablet servers. Writes go to a commit log " +
		"and a memtable, then to immutable SSTables. In this model of Chang et al. (2006), each tablet has one server at a time, and acknowledged writes survive that server's failure.",
	Models: []string{"hbase"},
	RealKeys: []engine.RealKeys{
		{System: "HBase", Names: "hbase.hregion.memstore.flush.size", Advice: "memtable sets the limit in cells"},
		{System: "HBase", Names: "hbase.hstore.compaction.min hbase.hregion.majorcompaction", Advice: "max-sstables decides when a tablet is compacted"},
	},
	Roles: []engine.Role{
		{Name: "chubby", Letter: 'k', Min: 1, Default: 1, Max: 1, Help: "holds each tablet server's lock and the location of the root tablet",
			NoAdd: "the other nodes are configured to use only the first one",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &chubby{Config: c} })},
		{Name: "master", Letter: 'm', Min: 1, Default: 1, Max: 1, Help: "assigns tablets to tablet servers", Commands: []any{Move{Tablet: lastTablet, To: engine.ID('s', 2)}, Split{Row: "t"}}, Sequential: true,
			NoAdd: "the other nodes are configured to use only the first one",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &master{Config: c} })},
		{Name: "server", Letter: 's', Min: 2, Default: 3, Max: 6, Help: "a tablet server, which handles reads and writes for its tablets", Commands: []any{Minor{}, Merging{}, Major{}},
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		{Name: "gfs", Letter: 'g', Min: 1, Default: 1, Max: 1, Help: "stores commit logs and SSTables",
			NoAdd: "the other nodes are configured to use only the first one",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &gfs{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 6, Help: "reads and writes rows", Commands: []any{Write{Row: "a", Column: "x", Value: "1"}, Read{Row: "a"}, Delete{Row: "a", Column: "x"}, Scan{}},
			Sequential: true, Outside: true, New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: defaults(),
	Messages: []any{OpenFile{}, File{}, ReadMetadata{}, Locations{}, Request{}, Reply{}, NotServing{}, KeepAlive{}, KeptAlive{}, Gone{}, Acquire{}, Acquired{}, DeleteFile{}, Deleted{},
		WriteFile{}, FileWritten{}, Poll{}, Status{}, LoadTablet{}, Loaded{}, UnloadTablet{}, Unloaded{}, SplitTablet{}, AppendLog{}, Appended{}, WriteTable{}, TableWritten{},
		ReadTablet{}, Files{}, CutTablet{}, Cut{}, Seal{}, Sealed{}},
	Timers:  []any{lease.Mine{}, lease.Over{}, renew{}, poll{}, retry{}},
	Results: []any{Written{}, Row{}, Rows{}, Done{}, Impossible{}},
	Facts:   []any{Serves{}, Fenced{}, Acknowledged{}, Compacted{}},
	Invariants: []engine.Invariant{
		{Name: "one server", Title: "Each tablet is served by at most one server", Check: oneServer},
	},
	Monitors: []engine.Monitor{
		{Name: "kept", Title: "A tablet's server has every acknowledged write",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			New:         func() engine.Observer { return &durabilityCheck{Index: map[rowKey]int{}} }},
		{Name: "compaction changes nothing", Title: "A compaction does not change what reads return", New: func() engine.Observer { return new(compactionCheck) }},
	},
	Model:   model(),
	Audit:   auditor(),
	Goals:   goals(),
	Assumes: engine.Assumptions{FIFO: true, WholeBatches: true},
	Explore: exploration(),

	Layout:   engine.Tiers,
	Stage:    drawStage,
	Answer:   answer,
	Sandbox:  sandbox(),
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
}

// exploration is the default search: a row is written and deleted, and each mutation triggers a compaction. Location caches start warm, which
// saves steps.
func exploration() engine.Exploration {
	p := defaults()
	p.Borders, p.Memtable, p.Tables, p.Renew, p.Attempts, p.Warm = nil, 1, 1, false, 1, true
	return engine.Exploration{Counts: map[byte]int{'s': 2, 'c': 1}, Params: p, Due: []any{lease.Mine{}, lease.Over{}}, Faults: engine.Faults{Timeouts: 2},
		Commands: func([]engine.NodeID) []engine.Asked {
			c1 := engine.ID('c', 1)
			return []engine.Asked{{To: c1, Event: Write{"a", "x", "1"}}, {To: c1, Event: Delete{"a", "x"}}}
		}}
}
