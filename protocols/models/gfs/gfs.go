package gfs

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// Protocol declares the GFS model.
var Protocol = engine.Protocol{
	Name:  "gfs",
	Title: "The Google File System",
	About: "A distributed file system that splits large files into replicated chunks, each with a primary that orders its mutations. Record appends are " +
		"atomic and at least once, but concurrent writes to a region can leave a mix of both. Ghemawat, Gobioff and Leung, 2003.",
	Models: []string{"hdfs"},
	RealKeys: []engine.RealKeys{
		{System: "HDFS", Names: "dfs.blocksize"},
	},
	Roles: []engine.Role{
		{Name: "master", Letter: 'm', Min: 1, Default: 1, Max: 1, Help: "stores chunk metadata and grants leases", Commands: []any{ReReplicate{}}, Sequential: true,
			NoAdd: "chunkservers and clients only use the first master",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &master{Config: c} })},
		{Name: "chunkserver", Letter: 's', Min: 1, Default: 4, Max: 9, Help: "stores chunk replicas",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &chunkserver{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 9, Help: "reads, writes and appends to the file", Commands: []any{Write{Len: 1}, Append{Len: 1}, Read{Len: 8}},
			Sequential: true, Outside: true, New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: defaults(),
	Messages: []any{Locate{}, Locations{}, HeartBeat{}, Extend{}, Delete{}, Poll{}, Grant{}, Granted{}, Clone{}, Push{}, Pushed{}, WriteRequest{}, Mutate{}, Mutated{},
		Reply{}, ReadRequest{}, Data{}},
	Timers:  []any{polled{}, silent{}, noGrant{}, lease.Over{}, lease.Mine{}, heartbeat{}, late{}, retry{}, forget{}},
	Results: []any{Written{}, Appended{}, Contents{}, Replicated{}, Failed{}},
	Invariants: []engine.Invariant{
		{Name: "one primary", Title: "A chunk has at most one primary with a valid lease", Check: onePrimary},
		{Name: "appended whole", Title: "An acknowledged record is complete on every up-to-date replica",
			Counterpart: engine.Counterpart{Counter: "lost-writes"},
			Check:       appendedWhole},
	},
	Model:   model(),
	Audit:   auditor(),
	Goals:   goals(),
	Assumes: engine.Assumptions{FIFO: true},
	Explore: exploration(),

	Layout:   engine.Tiers,
	Stage:    drawStage,
	Answer:   answer,
	Sandbox:  sandbox(),
	Epoch:    "version",
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   []engine.Panel{{Name: panelChunks, Kind: engine.TablePanel, Legend: "the contents of each replica; a chunk has 8 cells of 8 MB", OnStage: true}},
	Spans: []engine.Span{{Name: "lease", Means: "believes that it holds a primary's lease", Holds: engine.SpanOf(func(s *chunkserver) (bool, engine.Time) {
		for k := range s.chunks {
			if s.isPrimary(k) {
				return true, 0
			}
		}
		return false, 0
	})}},
}

// exploration is a write followed by a record that doesn't fit in the rest of the chunk.
func exploration() engine.Exploration {
	p := defaults()
	p.Replicas, p.Renew = 2, false
	return engine.Exploration{Counts: map[byte]int{'s': 2}, Params: p, Due: []any{lease.Mine{}, lease.Over{}}, Faults: engine.Faults{Crashes: 1, Timeouts: 1},
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: engine.ID('c', 1), Event: Write{"a", perChunk - 2, 1}}, {To: engine.ID('c', 1), Event: Append{"b", 2}}}
		}}
}
