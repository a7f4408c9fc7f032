package schema

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A Challenge is the reader's progress, as the session sees it. Only the request judge decides whether it is won.
type Challenge struct {
	From    sim.EventID     `json:"from"`  // where the reader takes over
	Until   engine.Time     `json:"until"` // the deadline
	Locked  []string        `json:"locked"`
	Did     int             `json:"did"`               // the actions taken
	Actions *int            `json:"actions,omitempty"` // and those that remain, if there is a limit
	Left    []ActionBudget  `json:"left"`
	With    []RequiredValue `json:"with" ts:"optional"`
	Goals   []GoalState     `json:"goals"`
	Reached sim.EventID     `json:"reached,omitempty"` // the first event at which all goals hold; not before a deadline that decides
}

type ActionBudget struct {
	Verb string `json:"verb"`
	Left int    `json:"left"`
	Of   int    `json:"of"`
}

// A RequiredValue is a value that the rules demand in a command.
type RequiredValue struct {
	Command string `json:"command"`
	Name    string `json:"name"`
	Value   string `json:"value"`
}

// A GoalState is one goal of a challenge. Once all have been true together, those that are not limits stay OK.
type GoalState struct {
	Line int    `json:"line"` // in the rules
	Text string `json:"text"`
	OK   bool   `json:"ok"`
	Got  string `json:"got"`
	Near string `json:"near" ts:"optional"` // the goal and the progress toward it, for the reader
	Met  string `json:"met" ts:"optional"`  // replaces Near after a winning verdict
}

// A Judgement is the progress of checking an attempt, or its result.
type Judgement struct {
	More   bool `json:"more"`   // ask again
	Passed int  `json:"passed"` // how many seeds
	*JudgedAttempt
}

type JudgedAttempt struct {
	Actions  string         `json:"actions" ts:"optional"`  // as "at T ACTION" lines
	Scenario string         `json:"scenario" ts:"optional"` // the run that the verdict is about
	Verdict  AttemptVerdict `json:"verdict"`
	Seeds    int            `json:"seeds,omitempty"` // after a win with own: how many more seeds to try
	Tried    string         `json:"tried,omitempty"` // and the body for the request seeds
}

// An AttemptVerdict is the result of replaying an attempt in a fresh simulation.
type AttemptVerdict struct {
	Reached bool        `json:"reached"`
	Event   sim.EventID `json:"event"` // where it was reached or came closest; 0 if that was the start
	T       engine.Time `json:"t"`
	Line    int         `json:"line"`
	Goal    string      `json:"goal,omitempty"` // the goal that was missed; "holds" if an invariant was violated
	Got     string      `json:"got,omitempty"`
	Refused string      `json:"refused,omitempty"` // the action that the rules forbid, or that makes no sense there
	Seed    int64       `json:"seed"`              // unless it is the scenario's, the page has no run with Event
	Text    string      `json:"text"`
	Says    string      `json:"says,omitempty"` // for a failed attempt, the explanation for the reader
}

// Deeds are the members of a branch entry that shows an attempt to the room.
type Deeds struct {
	From int      `json:"from"`
	At   At       `json:"at"`
	Upto int      `json:"upto"`
	Acts []string `json:"acts"`
}
