package abd

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// What servers send each other.
type (
	Query    struct{ Req register.Request } // what do you have?
	AckQuery struct {
		Req   register.Request
		Seq   Seq
		Value string
	}
	Record struct { // keep this, unless you have a later one
		Req   register.Request
		Seq   Seq
		Value string
	}
	AckRecord struct{ Req register.Request }
)

// Carried tells [register.Audit] which value is in flight.
func (r Record) Carried() string { return r.Value }

// Seq is the number of a put: later ones have greater ones. The zero value is that of nothing, before all puts.
type Seq struct {
	Clock int
	By    engine.NodeID // the server that gave it
}

// less orders numbers by clock, and by server where two gave one clock.
func (s Seq) less(t Seq) bool { return s.Clock < t.Clock || s.Clock == t.Clock && s.By < t.By }

// String prints (2, n1).
func (s Seq) String() string {
	if s == (Seq{}) {
		return "none"
	}
	return "(" + strconv.Itoa(s.Clock) + ", " + s.By.String() + ")"
}

func (m AckQuery) Label() string { return register.Text(m.Value) }
func (m Record) Label() string   { return register.Text(m.Value) }
func (m AckQuery) Epoch() int64  { return int64(m.Seq.Clock) }
func (m Record) Epoch() int64    { return int64(m.Seq.Clock) }

// Params are what a cluster line can set.
type Params struct {
	Script      string `help:"the clients’ built-in workload: none, each puts its own value and then gets (put-get), or c1 puts and the others get twice (one-writer)" oneof:"none put-get one-writer" fixed:"clients have already started their scripts"`
	Queue       bool   `help:"whether a busy server queues client requests"`
	NoWriteBack bool   `mistake:"a get returns the newest value from a majority without writing it back"`
}

// Protocol declares all that the kernel, the search, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "abd",
	Title: "ABD replicated register",
	About: "A model of the ABD algorithm, which implements a linearizable register on majority quorums. A put reads the highest timestamp" +
		" from a majority and then writes to a majority; a get writes back the value that it read. Based on Attiya, Bar-Noy and Dolev," +
		" Sharing Memory Robustly in Message-Passing Systems, 1995.",
	Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 1, Default: 3, Max: 5, Help: "stores a replica and coordinates client requests",
			NoAdd: "membership is fixed, or two majorities might not overlap",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		register.ClientRole(func(p Params) string { return p.Script }),
	},
	Params:   Params{Script: register.NoScript, Queue: true},
	Messages: append(register.Messages(), Query{}, AckQuery{}, Record{}, AckRecord{}),
	Results:  register.Results(),
	Invariants: []engine.Invariant{
		{Name: "one value per number", Title: "Replicas with the same timestamp store the same value", Check: oneValuePerNumber},
	},
	Model:   register.Model(),
	Goals:   register.Goals(),
	Audit:   register.Audit(),
	Assumes: engine.Assumptions{Reliable: true, Crashes: engine.Never},
	Explore: engine.Exploration{Counts: map[byte]int{'n': 2}, Params: Params{Script: register.PutGet}},

	Stage:   stage,
	Sandbox: sandbox(),
	Answer:  answer,
	Layout:  engine.Ring,
	Epoch:   "timestamp",
	Statuses: append(register.Statuses(),
		engine.Status{Name: "ready", Shape: engine.Circle, Means: "a server with no operation in progress"},
		engine.Status{Name: "querying", Shape: engine.Diamond, Means: "a server in phase 1, reading from a majority"},
		engine.Status{Name: "recording", Label: "writing", Shape: engine.Hexagon, Means: "a server in phase 2, writing to a majority"}),
	Kinds: append(register.Kinds(),
		engine.Kind{Name: "Query", Intent: engine.Ask, Means: "requests a replica’s value and timestamp"},
		engine.Kind{Name: "AckQuery", Intent: engine.Tell, Means: "a replica’s value and timestamp"},
		engine.Kind{Name: "Record", Intent: engine.Data, Means: "asks a replica to store a value, unless it has a newer timestamp"},
		engine.Kind{Name: "AckRecord", Intent: engine.Ack, Means: "acknowledges that this value or a newer one is stored"}),
	Panels: []engine.Panel{{Name: "copies", Label: "replicas", Kind: engine.TablePanel, Widget: engine.FactsWidget, OnStage: true,
		Legend: "each server’s value and timestamp"}},
}

func oneValuePerNumber(g *engine.Global) error {
	for id, s := range engine.Each[*server](g) {
		for other, t := range engine.Each[*server](g) {
			if s.seq == t.seq && s.value != t.value {
				return engine.Violated("%v stores %s and %v stores %s, both with timestamp %v", id, register.Text(s.value), other, register.Text(t.value), s.seq)
			}
		}
	}
	return nil
}
