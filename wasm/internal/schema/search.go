package schema

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// SearchRequests run the model checker, in the modules find, raft-find and script-find. H is an ID that the page picks for a search.
// A worker keeps up to 8 searches.
//
// If a run can't be searched, the error's text is meant for the user. An error in a program's goal has its line. For a program, draw
// and futures also end after a time limit, so they may make fewer runs than requested.
type SearchRequests interface {
	// offer: the default bounds for the scenario in the body.
	Offer(*Request) (*SearchDefaults, error)
	// find H [ms=N] [memory=MB]: a body starts a search. It has the scenario up to the starting point (from text S K T), a ---- line,
	// and the bounds (package protocols/search/bounds). ms continues for about that long. memory raises the limit of a search that hit it.
	Find(*Request) (*SearchProgress, error)
	// tell H: the counterexample as a run.
	Tell(*Request) (*Counterexample, error)
	// draw H from=SEED runs=N: tries random runs from the same point, with real timing, slow disks and clock drift, until one has a
	// violation. tell then returns that run, shrunk, unless the exhaustive search has a counterexample.
	Draw(*Request) (*RandomRuns, error)
	// futures H K n=N from=SEED: continues the counterexample from event K, with N seeds and no further actions.
	Futures(*Request) (*Futures, error)
	// future H K seed=SEED: one of those runs.
	Future(*Request) (*Future, error)
	// stop H: discards a search and frees its memory.
	Stop(*Request) (*Empty, error)
	// outcomes: the values that the scenario in the body can still decide at its end (search.Valency).
	Outcomes(*Request) (*Valency, error)
}

type SearchDefaults struct {
	Faults []FaultBudget `json:"faults"`
	Timers int           `json:"timers"` // the budget of timeouts: 0 for unlimited, -1 for none
	Asks   []string      `json:"asks"`   // commands
	Small  SmallCluster  `json:"small"`

	TooLarge bool `json:"tooLarge,omitempty"` // the given cluster has more nodes than a search accepts
}

type FaultBudget struct {
	Name      string `json:"name"`
	Usual     int    `json:"usual"`     // in the protocol's own check, on its small cluster
	Suggested int    `json:"suggested"` // for other runs
	Never     bool   `json:"never"`     // it is outside the protocol's fault model
}

// A SmallCluster is a protocol's cluster for model checking, and the commands to run on it.
type SmallCluster struct {
	Scenario string   `json:"scenario"`
	Asks     []string `json:"asks"`
}

type SearchProgress struct {
	States int   `json:"states"`
	Steps  int   `json:"steps"` // the depth without a violation
	Wait   int   `json:"wait"`  // the states in the queue
	Rate   int64 `json:"rate"`  // states per second
	Bytes  int64 `json:"bytes"` // the memory in use
	All    bool  `json:"all"`   // the search was exhaustive

	// Limit says why the search ended incomplete.
	Limit string `json:"limit" oneof:"- states bytes moves histories depth program sampled"`

	Clock    bool            `json:"clock"`              // the protocol reads its clock, which was not explored
	Large    bool            `json:"large"`              // the cluster is so large that a page should begin with random runs
	Found    *SearchFinding  `json:"found"`              // ends the search
	Coverage *SearchCoverage `json:"coverage,omitempty"` // only if the search was exhaustive
}

// SearchCoverage is what an exhaustive search left out.
type SearchCoverage struct {
	Gap string `json:"gap" oneof:"- events commands properties unused skipped"` // why finding nothing says little

	Idle       bool   `json:"idle"`       // the protocol takes commands, and the bounds have none
	Missed     bool   `json:"missed"`     // a bug is injected, and was not found
	Unchecked  string `json:"unchecked"`  // properties that were never evaluated
	Unexplored string `json:"unexplored"` // faults and events that never happened
}

type SearchFinding struct {
	Name   string       `json:"name"` // the violated invariant, or "goal" if the search was for a goal
	Text   string       `json:"text"`
	Steps  *int         `json:"steps,omitempty"`  // from find
	Seed   int          `json:"seed,omitempty"`   // from draw
	Before *engine.Time `json:"before,omitempty"` // with the injected bug, the run fails at this time, before the search would start
}

type RandomRuns struct {
	Runs   int            `json:"runs"`
	Events int            `json:"events"`
	Found  *SearchFinding `json:"found"`
}

// A Counterexample is a finding as a run. If the bounds inject a bug, the run differs from the start: Scenario has the bug on its
// cluster line, and Rest is only valid after such a line.
type Counterexample struct {
	Scenario string               `json:"scenario"` // the whole run, verified by replay; its last line expects the violation
	Fork     string               `json:"fork"`     // where it leaves the given run, as in "branch NAME at=118.4ms#3"
	Rest     string               `json:"rest"`     // its lines after that point
	Steps    []CounterexampleStep `json:"steps"`    // the key events (package protocols/search/story)
	Natural  bool                 `json:"natural"`  // false if the run needs manually controlled nodes

	Start string `json:"start,omitempty"` // replaces the given run, if the search had to end its loads
}

type CounterexampleStep struct {
	Event sim.EventID `json:"event"`
	T     engine.Time `json:"t"`
	Node  string      `json:"node"`
	Says  string      `json:"says"`
}

// Futures count how random continuations end (package protocols/search/futures).
type Futures struct {
	Bad    int `json:"bad"` // with a violation
	Cut    int `json:"cut"` // inconclusive
	N      int `json:"n"`
	Good   int `json:"good"`   // the first seed that passes, or 0
	Broken int `json:"broken"` // the first that fails, or 0
}

type Future struct {
	Rest string `json:"rest"` // its lines after the counterexample's fork
	From string `json:"from"` // the position of event K, such as "131ms#1"
}

// An Outlook is the values that a run can still decide.
type Outlook struct {
	Open    []string `json:"open"`    // those that a run was found for
	Unknown []string `json:"unknown"` // those at which the search hit its limit
	Decided bool     `json:"decided"` // a node has decided the one open value
}

type Valency struct {
	Outlook
	Next       []ValencyStep `json:"next"`
	Deliveries int           `json:"deliveries"` // the goal deliveries
	Longest    int           `json:"longest"`    // the goal longest-wait
	States     int           `json:"states"`     // visited
	Limit      int           `json:"limit"`      // of states, for one value and step
}

// A ValencyStep is a pending message or timer, and the outlook after it.
type ValencyStep struct {
	Outlook
	Line string `json:"line"` // the action: "deliver n1.4"
	Node string `json:"node"`
	*ValencyMessage
}

type ValencyMessage struct {
	From   string `json:"from"`
	Kind   string `json:"kind"`
	Label  string `json:"label"`
	Waited int    `json:"waited"` // the deliveries since it was sent
	Inert  bool   `json:"inert"`  // its receiver ignores it
}
