package schema

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// At is a position as a room's entries have it. The events before T have happened, and at T those up to Place, or else all.
type At struct {
	_     tuple
	T     engine.Time `json:"t"`
	Place *int        `json:"place,omitempty"`
}

// An Opening is the members of a room's first entry.
type Opening struct {
	Scenario Source `json:"scenario"`
	At       At     `json:"at"`
}

type FoldResponse struct {
	Outcomes []EntryOutcome `json:"outcomes"` // the last 500
	Room     RoomUpdate     `json:"room"`
}

type TryResponse struct {
	Outcomes []EntryOutcome `json:"outcomes"`
}

type ShownResponse struct {
	Branch int `json:"b"`
	At     At  `json:"at"`
}

// An EntryOutcome is what became of an entry.
type EntryOutcome struct {
	N      int    `json:"n"`
	By     int    `json:"by"`
	K      int64  `json:"k"`
	Is     string `json:"is"`
	Branch int    `json:"b"`
	At     At     `json:"at"` // where an action applies, or else where the room stands
	*Voided
}

// Voided says why an entry had no effect, as a code and as a sentence.
type Voided struct {
	Void string `json:"void"`
	Say  string `json:"say"`
}

// A RoomUpdate is a room's state after its entries so far. The page lays it over the previous one.
type RoomUpdate struct {
	N       int      `json:"n"` // the number of entries
	Ended   bool     `json:"ended"`
	Version int      `json:"v" ts:"optional"` // of the log
	Build   string   `json:"build"`
	Rules   []string `json:"rules"`
	Usual   Grant    `json:"usual" ts:"optional"` // for someone who joins now
	Running bool     `json:"running"`
	Num     int      `json:"num"` // Num µs of simulated time pass in Den µs
	Den     int      `json:"den"`
	Branch  int      `json:"b"`
	At      At       `json:"at"`
	*RoomPlayback
	Referred int    `json:"referred" ts:"optional"` // the refer entry that is in force, or 0
	Until    *Until `json:"until"`
	RoomLists
}

// RoomLists are each absent while they are as last reported. Participants, questions and challenges are numbered from 1.
type RoomLists struct {
	Participants []Participant   `json:"participants,omitzero"`
	Owners       []Owner         `json:"owners,omitzero"`
	Branches     []RoomBranch    `json:"branches,omitzero"`
	Questions    []RoomQuestion  `json:"questions,omitzero"`
	Challenges   []RoomChallenge `json:"challenges,omitzero"`
	Classes      []ActionClass   `json:"classes,omitzero"`
}

type Grant struct {
	Can  int      `json:"can"`
	Lock []string `json:"lock" oneof:"clients network nodes cluster"`
}

// RoomPlayback is added from log version 5.
type RoomPlayback struct {
	Auto bool  `json:"auto"` // the pace sets the speed
	Last int   `json:"last"` // the entry of the current branch's last action
	Stop At    `json:"stop"` // where the clock will stop
	Pace *Pace `json:"pace"`
}

// A Pace is the period for which the log says how fast the run plays, and whether playback stops at its end.
type Pace struct {
	From  engine.Time `json:"from"`
	To    engine.Time `json:"to"`
	Stops bool        `json:"stops"`
}

// Until is the goal that a room runs until. With Again it is reached wherever it holds, and otherwise where it becomes true. So a room
// waits for people with the goal inbox and Again: it stands still while a message waits at a manual node.
type Until struct {
	N     int    `json:"n"`
	Cond  string `json:"cond"`
	Again bool   `json:"again"`
	From  At     `json:"from"`
	Limit At     `json:"limit"`
	Found bool   `json:"found"`
}

type Participant struct {
	Name    string   `json:"name"`
	Can     int      `json:"can"`
	Lock    []string `json:"lock,omitempty" oneof:"clients network nodes cluster"`
	Away    bool     `json:"away,omitempty"`
	Deleted bool     `json:"deleted,omitempty"`
	Left    *int     `json:"left,omitempty"` // of a budget of network faults
}

type Owner struct {
	Node string `json:"node"`
	P    int    `json:"p"`
}

type RoomBranch struct {
	Of int `json:"of"` // its parent, or -1 if it begins a scenario
	*BranchOrigin
	At     At  `json:"at"`               // where it left its parent
	Stands *At `json:"stands,omitempty"` // unless it is the current branch
}

type BranchOrigin struct {
	Title    string `json:"title"`              // of the protocol
	N        int    `json:"n" ts:"optional"`    // its open or scenario entry
	Text     int    `json:"text" ts:"optional"` // the entry with its text
	Replaced bool   `json:"replaced,omitempty"` // by a revision
}

type RoomQuestion struct {
	N        int      `json:"n"`
	Text     string   `json:"text"`
	Options  []string `json:"options"`
	Free     bool     `json:"free"`
	Named    bool     `json:"named,omitempty"`
	Review   bool     `json:"review,omitempty"`
	Fixed    *int     `json:"fixed,omitempty"`    // with Review: how many of the options are the teacher's
	Closed   int      `json:"closed,omitempty"`   // the entry that closed it
	Answered int      `json:"answered,omitempty"` // the entry that revealed the answer; in older modules, that is Closed
	*Votes
}

// Votes are a question's results, once they are revealed.
type Votes struct {
	Counts []int `json:"counts"`
	Who    []int `json:"who"`
}

type RoomChallenge struct {
	N      int    `json:"n"`
	Branch int    `json:"b"`
	At     At     `json:"at"`
	Rules  string `json:"rules"`
}

// An ActionClass is a kind of action that a grant can lock, with the first words of its lines.
type ActionClass struct {
	Name  string   `json:"name" oneof:"clients network nodes cluster"`
	Verbs []string `json:"verbs"`
}

type GoalResponse struct {
	Goal *GoalSearch `json:"goal"` // null if the room waits for nothing, or the session shows another branch
}

type GoalSearch struct {
	_       union
	Reached *GoalReached
	Pending *GoalPending
}

// GoalReached is where displays stop. Of, Upto and At are the members of a stop entry.
type GoalReached struct {
	Of    int         `json:"of"`
	Upto  int         `json:"upto"`
	At    At          `json:"at"`
	Event sim.EventID `json:"event"`
}

type GoalPending struct {
	Of    int         `json:"of"`
	Clear engine.Time `json:"clear"` // the goal is not reached before this time
	More  bool        `json:"more"`  // ask again; otherwise, extend first
}

// A RunHash is what the simulations of one room compare: if the first three are equal, so is Hash.
type RunHash struct {
	Branch int         `json:"b"`
	Event  sim.EventID `json:"ev"`
	Act    int         `json:"a"` // the entry of the last action by then
	Hash   string      `json:"x"`
}
