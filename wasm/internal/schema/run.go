package schema

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A Run is what has been computed since the last one. The page keeps the current branch's events up to Keep, and appends Events.
//
// Any request for a Run takes since=T, so that a page that joins late need not wait for the past. Until the run reaches T, no events are
// reported and Now stands still. Then all but the last 500 events before T are skipped.
type Run struct {
	Decl     *Decl        `json:"decl,omitempty"`    // when the session starts
	Found    *bool        `json:"found,omitempty"`   // after until: whether the goal was reached
	Rewound  *engine.Time `json:"rewound,omitempty"` // after an incident whose phase was over: when it applies
	Text     Source       `json:"text,omitempty"`    // the scenario, if it has changed; never in a mirror
	Branch   string       `json:"branch"`
	Branches []BranchInfo `json:"branches"`
	Since    *Frame       `json:"since,omitempty"` // the state after event Keep, in place of skipped events
	Keep     int          `json:"keep"`
	Events   []RunEvent   `json:"events"`
	Acts     []ActResult  `json:"acts,omitzero"` // in a mirror: each once, and again after join or switch
	*Playback
	Count     sim.EventID   `json:"count"`        // the events computed so far
	Now       engine.Time   `json:"now"`          // nothing more can happen up to this time
	More      bool          `json:"more"`         // the script has not finished: request more
	At        sim.EventID   `json:"at,omitempty"` // the event to show, after a request that moves the playhead
	Ended     *Ending       `json:"ended,omitempty"`
	Expect    []Expectation `json:"expect"`
	Challenge *Challenge    `json:"challenge,omitempty"` // as of the last event computed
	Hash      string        `json:"hash"`
}

// BranchInfo names a branch. A mirror's are main, b1, b2 and so on, by their numbers in the room.
type BranchInfo struct {
	Name string `json:"name"`
	*Fork
}

// A Fork is where a branch leaves its parent. In a mirror, Event is 0 until the branch has been looked at.
type Fork struct {
	Of    string      `json:"of"`
	Event sim.EventID `json:"event"`
	T     engine.Time `json:"t"`
}

type Ending struct {
	Reason sim.Reason  `json:"reason"`
	Name   string      `json:"name,omitempty"`
	Text   string      `json:"text"`
	Event  sim.EventID `json:"event"`
}

type Expectation struct {
	Line     int         `json:"line"`
	Text     string      `json:"text"`
	OK       bool        `json:"ok"`
	Unjudged bool        `json:"unjudged,omitempty"` // the check has not finished, or had nothing to check
	Got      string      `json:"got"`
	Event    sim.EventID `json:"event"`
}

// An ActResult is what became of a room's action.
type ActResult struct {
	N       int         `json:"n"` // its entry
	By      int         `json:"by"`
	Event   sim.EventID `json:"event"` // the action itself or, if it was refused, the event before
	Refused string      `json:"refused,omitempty"`
}

// Playback is added in a room whose scenario plays (log version 5).
type Playback struct {
	Notes     []ScenarioNote    `json:"notes,omitempty"`
	Authors   []int             `json:"authors"` // in pairs: an action's event, and the participant behind it
	Incidents []AppliedIncident `json:"incidents,omitempty"`
}

// A ScenarioNote says why a line of a room's scenario did not do what its author meant. For a goal, From and To span the wait.
type ScenarioNote struct {
	Kind string      `json:"kind" oneof:"skipped waiting stopped"`
	Line string      `json:"line"`
	Why  string      `json:"why,omitempty"`
	From engine.Time `json:"from"`
	To   engine.Time `json:"to"`
}

type AppliedIncident struct {
	Name    string      `json:"name"`
	Event   sim.EventID `json:"event"` // its first action
	Actions int         `json:"actions"`
}

type TextResponse struct {
	Text Source `json:"text"`
}

type Exported struct {
	Text    Source      `json:"text"`
	From    engine.Time `json:"from"`
	To      engine.Time `json:"to"`
	Events  int         `json:"events"`            // how many events the text covers
	Of      int         `json:"of"`                // how many the range has
	Limit   string      `json:"limit,omitempty"`   // if those differ, a sentence that names the tool's limit
	Warning string      `json:"warning,omitempty"` // what else the tool can't show
}

type Replay struct {
	Events sim.EventID `json:"events"`
	Hash   string      `json:"hash"`
}
