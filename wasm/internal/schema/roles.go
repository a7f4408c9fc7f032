package schema

import "quorumlab/protocols/engine"

// RoleRequests are those of "Play a node", which the module core handles. Each is self-contained. Package protocols/play/roleplay defines
// what the responses mean.
type RoleRequests interface {
	// roleplay PROTOCOL: its seats and rounds.
	Roleplay(*Request) (*Roleplay, error)
	// round PROTOCOL ROUND SEED SEAT: what a seat sees of a deal, or a spectator if SEAT is -1. Each line of the body is
	// "player SEAT AFTER" or "answer Q OPTION", without OPTION where the protocol decided.
	Round(*Request) (*RoundView, error)
}

type Roleplay struct {
	Protocol  string      `json:"protocol"`
	Title     string      `json:"title"`
	Guarantee string      `json:"guarantee"`
	Seats     []Seat      `json:"seats"` // in the order in which players fill them
	Rounds    []RoundDecl `json:"rounds"`
}

type Seat struct {
	Node string `json:"node"`
	Name string `json:"name"` // its short name: "n2", "Payment"
	Role string `json:"role"` // completes "You are"
	Job  string `json:"job"`
}

type RoundDecl struct {
	Title string `json:"title"`
	Intro string `json:"intro"`
}

// A RoundView is what one seat may see of a deal. It has either a turn or a debrief.
type RoundView struct {
	Node    *SeatNode  `json:"node,omitempty"` // absent for a spectator
	Turn    *RoundTurn `json:"turn,omitempty"`
	Debrief *Debrief   `json:"debrief,omitempty"`
}

type SeatNode struct {
	Seat     int           `json:"seat"`
	Down     bool          `json:"down"`
	Sheet    Sheet         `json:"sheet"`
	Messages []SeatMessage `json:"messages"` // oldest first
}

// A Sheet is a node's state, as its player sees it.
type Sheet struct {
	Lines      []SheetLine `json:"lines"`
	Footer     string      `json:"footer"`
	FooterNote string      `json:"footerNote"`
	FooterMark engine.Mark `json:"footerMark"`
	FooterIcon string      `json:"footerIcon"`
	Status     string      `json:"status"`
	Brief      string      `json:"brief"`
}

type SheetLine struct {
	Name  string      `json:"name"`
	Note  string      `json:"note"`
	Mark  engine.Mark `json:"mark"`
	Chips []SheetChip `json:"chips"`
}

// A SheetChip is like a [Chip] on the stage, but no member is ever absent.
type SheetChip struct {
	Text  string      `json:"text"`
	Note  string      `json:"note"`
	Style string      `json:"style"`
	Mark  engine.Mark `json:"mark"`
	Epoch int64       `json:"epoch"`
}

type SeatMessage struct {
	Kind    string `json:"kind" oneof:"from to timeout client crash restart choice protocol"`
	Peers   string `json:"peers"` // of from and to: "n1", "n2, n3"
	Head    string `json:"head"`  // of choice and protocol: the label of the option that was picked
	Text    string `json:"text"`
	Times   int    `json:"times"`   // how often it happened in a row
	Current bool   `json:"current"` // the question is about it
}

// A RoundTurn is the question that the table waits for. Only the seat that is asked gets its text and offers.
type RoundTurn struct {
	Q    int `json:"q"`
	Seat int `json:"seat"`
	*SeatQuestion
}

type SeatQuestion struct {
	Text   string      `json:"text"`
	Offers []SeatOffer `json:"offers"`
}

type SeatOffer struct {
	Option string `json:"option"`
	Label  string `json:"label"`
	Detail string `json:"detail"`
}

// A Debrief explains a finished round. It was lucky if someone chose an unsafe option, and no invariant was violated.
type Debrief struct {
	Verdict    string             `json:"verdict" oneof:"safe lucky violated"`
	Label      string             `json:"label"` // "Atomicity violated"
	Title      string             `json:"title"` // the headline, addressed to the viewer
	Text       string             `json:"text"`  // how the round ended
	Violations []DebriefViolation `json:"violations"`
	Nodes      []SeatNode         `json:"nodes"` // every seat at the end
	Steps      []DebriefStep      `json:"steps"` // what happened, on every node
	Lessons    []DebriefLesson    `json:"lessons"`
	Rewind     int                `json:"rewind"`   // the number of answers to keep for "Rewind and choose again"
	Scenario   string             `json:"scenario"` // the round, with each choice as a decide action
}

type DebriefViolation struct {
	Name string `json:"name"`
	Text string `json:"text"` // what the invariant requires
}

// A DebriefStep is one thing that happened. A player's choice is safe, lucky or blamed.
type DebriefStep struct {
	At   engine.Time `json:"at"`
	Lead string      `json:"lead"` // bold, and possibly empty: "You choose “Abort alone”."
	Text string      `json:"text"`
	Kind string      `json:"kind" oneof:"event fault safe lucky blamed violation"`
	Seat int         `json:"seat"` // of one seat's choice; otherwise -1

	Responds bool `json:"responds,omitempty"` // a client gets its result in this step, as when a write commits
}

// A DebriefLesson says why an unsafe option that was chosen is forbidden, or what a safe one cost or avoided.
type DebriefLesson struct {
	Kind string `json:"kind" oneof:"blamed lucky unsafe cost avoided"`
	Seat int    `json:"seat"`
	Lead string `json:"lead"`
	Text string `json:"text"`
}
