package schema

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/sim"
)

type WhyResponse struct {
	Why []sim.EventID `json:"why"` // the root cause is last
}

type WayResponse struct {
	Way []sim.EventID `json:"way"` // empty if the first event did not happen before the second
}

type ClocksResponse struct {
	Nodes  []string     `json:"nodes"`
	Clocks []EventClock `json:"clocks"` // only for events at a node
}

type EventClock struct {
	K       sim.EventID `json:"k"`
	Lamport int         `json:"lamport"`
	Vector  []uint32    `json:"vector"` // a number for each node
}

type LinesResponse struct {
	Lines []ExecutedLine `json:"lines"`
}

type ExecutedLine struct {
	Line   int    `json:"line"`
	Effect string `json:"effect"` // "total 3 → 4"
}

type ContextResponse struct {
	Traceparent string `json:"traceparent,omitempty"` // absent for a response
}

type CostsResponse struct {
	Costs Costs `json:"costs"`
}

// Costs are as in package protocols/analysis/cost. The last three are absent if the protocol has no such thing.
type Costs struct {
	Messages   int              `json:"messages"`
	Bytes      int64            `json:"bytes"`
	Asked      int              `json:"asked"`
	Answered   int              `json:"answered"`
	Refused    int              `json:"refused"`
	Median     engine.Duration  `json:"median"`
	Longest    engine.Duration  `json:"longest"`
	Locked     *engine.Duration `json:"locked,omitempty"`     // the longest time that a lock was held
	Exposed    *engine.Duration `json:"exposed,omitempty"`    // that others could see changes that might be undone
	Leaderless *engine.Duration `json:"leaderless,omitempty"` // that there was no leader
}

type SightsResponse struct {
	More  bool    `json:"more"` // the branches have not been computed that far: ask again
	Nodes []Sight `json:"nodes"`
}

// A Sight compares a node's inputs in two branches since it last started.
type Sight struct {
	Node   string           `json:"node"`
	Same   bool             `json:"same"`
	Apart  int              `json:"apart"` // the index of the first input that differs; -1 if none does
	Counts [2]int           `json:"counts"`
	Down   [2]bool          `json:"down"`
	Inputs *[2][]SightInput `json:"inputs,omitempty"` // the last 400, only for the node named in the request
}

type SightInput struct {
	I     int         `json:"i"`
	Event sim.EventID `json:"event"`
	T     engine.Time `json:"t"`
	Text  string      `json:"text"`
}

type FollowResponse struct {
	Follow OrderCheck `json:"follow"`
}

// An OrderCheck is empty if an order explains every response.
type OrderCheck struct {
	Op    int     `json:"op,omitempty"`    // the first operation whose response it does not explain
	Would *string `json:"would,omitempty"` // what that would have been, if the protocol's model says
}

type OrderResponse struct {
	Order Linearization `json:"order"`
}

type Linearization struct {
	Judging bool            `json:"judging,omitempty"` // the check has not finished: ask again
	Verdict Linearizability `json:"verdict,omitempty"`
	Says    string          `json:"says,omitempty"` // why the verdict is unknown
	Op      int             `json:"op,omitempty"`   // the first response that no order explains
	Ops     []int           `json:"ops,omitzero"`   // an order, or a minimal set without one; empty if that takes too long
}

// Linearizability is a history.Verdict.
type Linearizability string

const (
	Linearizable    = Linearizability(history.Linearizable)
	NotLinearizable = Linearizability(history.Not)
	UnknownOrder    = Linearizability(history.Unknown)
)

type ConsistencyResponse struct {
	Judging bool          `json:"judging,omitempty"` // the check has not finished: ask again
	Models  []ModelReport `json:"models,omitempty"`
}

type ModelReport struct {
	Name      string       `json:"name"`
	Outcome   ModelOutcome `json:"outcome"`
	Says      string       `json:"says,omitempty"`
	Implied   bool         `json:"implied"` // the violation follows from a weaker model's, which has the witness
	Strongest bool         `json:"strongest"`
	Witness   []Witness    `json:"witness"`
}

// A ModelOutcome is a history.Outcome.
type ModelOutcome string

const (
	ModelHolds      = ModelOutcome(history.Holds)
	ModelViolated   = ModelOutcome(history.Violated)
	ModelNotChecked = ModelOutcome(history.NotChecked)
)

// A Witness is an operation, with its last event.
type Witness struct {
	Client string      `json:"client"`
	Call   string      `json:"call"`
	Event  sim.EventID `json:"event"`
	Answer *string     `json:"answer,omitempty"`
}
