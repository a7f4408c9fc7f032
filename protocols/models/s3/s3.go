package s3

import "quorumlab/protocols/engine"

// Protocol declares the S3 model.
var Protocol = engine.Protocol{
	Name:  "s3",
	Title: "S3",
	About: "An object store with erasure coding and strong read-after-write consistency, modeled on Amazon S3. Any 6 of an object's 9 shards can " +
		"reconstruct it. Front ends cache metadata, and a witness tells them when an entry is stale.",
	Roles: []engine.Role{
		{Name: "front", Letter: 'f', Min: 1, Default: 2, Max: 3, Help: "a front end that serves client requests and caches metadata",
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &front{Config: c} })},
		{Name: "index", Letter: 'i', Min: 1, Default: 1, Max: 1, Help: "stores object metadata and coordinates shard repair", Commands: []any{Scrub{}},
			NoAdd: "front ends and disks only use the first index",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &index{Config: c} })},
		{Name: "witness", Letter: 'w', Min: 0, Default: 1, Max: 1, Help: "tracks writes so that front ends can validate their caches; without it, every read goes to the index",
			NoAdd: "running front ends would not notify a new witness of their writes",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &witness{Config: c} })},
		{Name: "disk", Letter: 'd', Min: 1, Default: 9, Max: 18, Help: "stores shards and rebuilds missing ones", Commands: []any{Rot{}},
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &disk{Config: c} })},
		{Name: "client", Letter: 'c', Min: 0, Default: 2, Max: 6, Help: "sends PUT, GET, LIST and DELETE requests, one at a time",
			Commands: []any{Put{}, Get{}, List{}, Delete{}}, Sequential: true, Outside: true,
			New: engine.New(func(c engine.Config[Params]) engine.Node { return &client{Config: c} })},
	},
	Params: defaults(),
	Messages: []any{Ask{}, Reply{}, Store{}, Stored{}, Fetch{}, Fetched{}, Commit{}, Committed{}, Load{}, Loaded{}, Changing{}, Changed{}, Noted{}, Current{}, Count{},
		Check{}, Inventory{}, Repair{}, Drop{}, checkPage{}},
	Timers:   []any{slow{}, forget{}, retry{}, scrub{}, repair{}},
	Results:  []any{OK{}, Object{}, Keys{}, NoSuchKey{}, Unavailable{}, TimedOut{}, NoFront{}},
	Facts:    []any{Listed{}, Restarted{}, Kept{}, Dropped{}},
	Monitors: monitors(),
	Goals:    goals(),
	Model:    model(),
	Audit:    auditor(),
	Explore:  exploration(),

	Layout:   engine.Tiers,
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Statuses: statuses(),
	Kinds:    kinds(),
	Panels:   panels(),
}

// exploration creates an object while two clients read it through different front ends. The object has a single shard, because read consistency
// doesn't depend on the coding.
func exploration() engine.Exploration {
	p := defaults()
	p.Data, p.Parity = 1, 0
	c := func(n int) engine.NodeID { return engine.ID('c', n) }
	return engine.Exploration{Counts: map[byte]int{'f': 3, 'd': 1, 'c': 3}, Params: p, Faults: engine.Faults{Timeouts: engine.NoTimeouts},
		Commands: func([]engine.NodeID) []engine.Asked {
			return []engine.Asked{{To: c(1), Event: Put{Key: "x", Body: "a"}}, {To: c(2), Event: Get{Key: "x"}}, {To: c(2), Event: Get{Key: "x"}}, {To: c(3), Event: Get{Key: "x"}}}
		}}
}
