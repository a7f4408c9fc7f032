package ring

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// What processes send to the next in the circle bears the number of one of them.
type (
	Election struct{ Number uint } // is any higher?
	Elected  struct{ Number uint } // none is
)

// Label shows the number beside a message's name, and Epoch gives it the ink of the process that it is from.
func (m Election) Label() string { return strconv.Itoa(int(m.Number)) }
func (m Elected) Label() string  { return strconv.Itoa(int(m.Number)) }
func (m Election) Epoch() int64  { return int64(m.Number) }
func (m Elected) Epoch() int64   { return int64(m.Number) }

// Elect asks a process for an election; Leader answers once it knows who leads.
type (
	Elect  struct{}
	Leader struct{ Number uint }
)

// Params are what a cluster line can set.
type Params struct {
	Numbers    []uint `help:"the IDs of n1, n2 and so on, each at least 1; an unlisted process uses the number in its name, or the next unused one" fixed:"the processes already have their IDs" alias:"ids"`
	KeepsLower bool   `mistake:"a process forwards IDs lower than its own instead of discarding them" alias:"forwards-lower"`
}

// Which limits a goal to one process.
type Which struct {
	Node engine.NodeID `arg:"true" optional:"true"`
}

// Protocol declares all that the kernel, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "ring",
	Title: "Ring election (Chang and Roberts)",
	About: "Processes in a unidirectional ring elect the one with the highest ID as their leader. Chang and Roberts, An improved " +
		"algorithm for decentralized extrema-finding in circular configurations of processes, 1979.",
	Roles: []engine.Role{{Name: "process", Letter: 'n', Min: 2, Default: 5, Max: 9, Help: "has a unique ID and sends only to its successor",
		Commands: []any{Elect{}}, Sequential: true, NoAdd: "membership is fixed in this algorithm",
		New: engine.New(func(c engine.Config[Params]) engine.Node { return &node{Config: c} })}},
	Params:   Params{Numbers: []uint{3, 1, 5, 2, 4}},
	Messages: []any{Election{}, Elected{}},
	Results:  []any{Leader{}},
	Assumes:  engine.Assumptions{Reliable: true, Crashes: engine.Never},
	Explore: engine.Exploration{Counts: map[byte]int{'n': 3}, Commands: func(members []engine.NodeID) (all []engine.Asked) {
		for _, id := range members {
			all = append(all, engine.Asked{To: id, Event: Elect{}})
		}
		return all
	}},
	Invariants: []engine.Invariant{{Name: "one leader", Title: "Only the process with the highest ID becomes the leader",
		Check: func(g *engine.Global) error {
			for id, n := range engine.Each[*node](g) {
				for other, m := range engine.Each[*node](g) {
					if n.leads() && other != id && m.number >= n.number {
						return engine.Violated("%v is the leader with ID %d, although %v has ID %d", id, n.number, other, m.number)
					}
				}
			}
			return nil
		}}},
	Goals: []engine.Goal{engine.When("leader", "whether any process, or the given one, is the leader", func(g *engine.Global, w Which) bool {
		for id, n := range engine.Each[*node](g) {
			if n.leads() && (w.Node == 0 || w.Node == id) {
				return true
			}
		}
		return false
	}).Said("{node|a process} is the leader / there is no leader[ at {node}]").Labeled("a leader is elected")},
	Layout:  engine.Ring,
	Stage:   stage,
	Sandbox: sandbox(),
	Answer:  answer,
	Epoch:   "ID",
	Statuses: []engine.Status{
		{Name: "idle", Shape: engine.Circle, Means: "has not taken part in an election yet"},
		{Name: "candidate", Shape: engine.Diamond, Means: "has sent its own ID and has not seen a higher one"},
		{Name: "beaten", Shape: engine.Dashed, Means: "has forwarded a higher ID, so it cannot win", Label: "passive"},
		{Name: "follower", Shape: engine.Square, Means: "knows the leader"},
		{Name: "leader", Shape: engine.Double, Means: "received its own ID back from the ring"},
	},
	Kinds: []engine.Kind{
		{Name: "Election", Intent: engine.Ask, Means: "carries a candidate's ID around the ring"},
		{Name: "Elected", Intent: engine.Tell, Means: "announces the leader's ID"},
	},
}
