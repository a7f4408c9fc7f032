package rumor

import "quorumlab/protocols/engine"

// few is the largest group in which every site's steps are narrated.
const few = 30

// Protocol declares the rumor mongering engine.
var Protocol = engine.Protocol{
	Name:  "rumor",
	Title: "Rumor mongering: epidemic gossip",
	About: "Rumor mongering spreads an update like an epidemic: each site that has it contacts random sites until too many already know it. " +
		"It reaches most sites without a coordinator (Demers et al., 1987).",
	Roles: []engine.Role{
		{Name: "site", Letter: 'n', Min: 2, Default: few, Max: 1000, Crowd: 13, Help: "a replica that spreads the rumor to other sites", Commands: []any{Tell{}},
			NoAdd: "each site picks its contacts from a fixed list",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &site{Config: c} })},
	},
	Params:   defaults(),
	Messages: []any{Push{}, Pull{}, News{}, Seen{}},
	Timers:   []any{cycle{}},
	Results:  []any{Told{}},
	Facts:    []any{Heard{}},
	Monitors: []engine.Monitor{{Name: "dies out", Title: "No site is infected by the same rumor twice", New: func() engine.Observer { return &once{} }}},
	Audit:    engine.Audit{Lost: lostRumor, Overwrites: true},
	Goals:    goals(),
	Explore: engine.Exploration{Counts: map[byte]int{'n': 3}, Faults: engine.Faults{Timeouts: 6}, Due: []any{cycle{}},
		Commands: func(sites []engine.NodeID) []engine.Asked { return []engine.Asked{{To: sites[0], Event: Tell{}}} }},

	Layout:  engine.Ring,
	Stage:   stage,
	Answer:  answer,
	Sandbox: sandbox(),
	Seconds: true,
	Statuses: []engine.Status{
		{Name: "spreading", Label: "spreader", Shape: engine.Double, Means: "has the rumor and is spreading it"},
		{Name: "knows", Label: "lost interest", Shape: engine.Circle, Means: "has the rumor but has stopped spreading it (the paper's removed state)"},
		{Name: "unaware", Label: "susceptible", Shape: engine.Dashed, Means: "has not received the rumor"},
	},
	Kinds: []engine.Kind{
		{Name: "Push", Intent: engine.Data, Means: "sends the rumor to a random site", Bulk: true},
		{Name: "Pull", Intent: engine.Ask, Means: "asks a random site for its hot rumor", Bulk: true},
		{Name: "News", Intent: engine.Data, Means: "returns the rumor in response to a pull", Bulk: true},
		{Name: "Seen", Intent: engine.Yes, Means: "feedback on whether the recipient already knew the rumor", Bulk: true},
	},
	Panels: []engine.Panel{{Name: "epidemic", Kind: engine.ChartPanel, Legend: "the number of sites in each state", Every: cycleLength,
		Curves: &engine.Curves{{Name: "susceptible", Status: "unaware"}, {Name: "infective", Status: "spreading"}, {Name: "lost interest", Status: "knows"}}}},
}
