package wire

import "time"

// Version is that of the protocol, and Subprotocol its name in a WebSocket's handshake.
const (
	Version     = 1
	Subprotocol = "quorumlab.1"
)

// Limits that a client has to know.
const (
	HelloTime = 5 * time.Second
	MoveTime  = 5 * time.Minute
	FrameMax  = 16 << 10 // bytes, from a client; of an entry that brings acts along: BranchMax
	BranchMax = 64 << 10
	PlanMax   = 48 << 10 // bytes of a class plan's text; its frame may be as large as BranchMax
	OnMax     = 64
	KeptMax   = 50 // rooms asked for at once
)

// ScenarioMax is the largest scenario that a room takes, with any program, in bytes before JSON escaping.
const ScenarioMax = 64 << 10

// Codes with which the server closes a connection.
const (
	Malformed = 4000
	BadPass   = 4001
	SentOut   = 4003
	TooSlow   = 4008
	Elsewhere = 4009
	Ended     = 4010
	Full      = 4011
	Leaving   = 4012
	CutOff    = 4013
	TooMuch   = 4029
)

// PlainEnd is what a bye with the code Ended says if it has no other reason.
const PlainEnd = "This room has ended."

// An Opening is the body of POST /rooms.
type Opening struct {
	Name     string   `json:"name"`
	Scenario string   `json:"scenario"`
	At       []int64  `json:"at,omitempty"`  // µs, and how many events of that moment have happened if not all
	Num      int      `json:"num,omitempty"` // so many µs of virtual time pass in den µs once it plays; 1 to 100 each, or both left out
	Den      int      `json:"den,omitempty"`
	Rules    []string `json:"rules,omitempty"`
	Can      int      `json:"can,omitempty"`
	Lesson   string   `json:"lesson,omitempty"` // the id of the one that the scenario belongs to
	View     []string `json:"view,omitempty"`   // what that lesson shows of it besides: panels, and curtain
	Page     string   `json:"page,omitempty"`   // the path of the page that shows the scenario
	V        int      `json:"v,omitempty"`      // the version of the log; 4 if it is left out
	Auto     bool     `json:"auto,omitempty"`   // the story sets the speed; from version 5
	Key      string   `json:"key,omitempty"`    // where not everybody may open rooms
	In       *Pass    `json:"in,omitempty"`     // of who teaches in a room that is to go on with this, instead of a new one
	Meeting  *Meeting `json:"meeting,omitempty"`
}

// A Meeting makes an Opening start a meeting of a class, or move the one in progress on to its scenario.
type Meeting struct {
	ID    string `json:"id"`             // of the class
	Key   string `json:"key"`            // the teacher's
	Plan  string `json:"plan,omitempty"` // the ID of the class plan
	Title string `json:"title"`          // of the topic
}

// A Joining is the body of POST /rooms/join, and without a name of POST /rooms/move and /rooms/code.
type Joining struct {
	Code  string `json:"code"`
	Name  string `json:"name,omitempty"`
	Guest bool   `json:"guest,omitempty"` // if Name is empty or taken, the server picks one: "Guest 2", "Guest 3" and so on
}

// Leads is where a code leads: into a room, to somebody's place in one, or nowhere, and why.
type Leads struct {
	Moves    bool   `json:"moves,omitempty"` // POST /rooms/move takes it
	Room     string `json:"room,omitempty"`  // of a place: the room, its code, and whose place it is
	In       string `json:"in,omitempty"`
	Name     string `json:"name,omitempty"`
	Page     string `json:"page,omitempty"`  // of a room: the path of the page that shows it now
	Named    bool   `json:"named,omitempty"` // of a room with a page: it is a class, whose guests should give a name before they join
	Class    string `json:"class,omitempty"` // the name of the class whose code it is; nothing else is set then
	*Refusal        // nil: it leads somewhere
}

// A Pass opens a room for one participant, on any device.
type Pass struct {
	Room   string `json:"room"`
	Code   string `json:"code"`
	Who    string `json:"who"`
	Secret string `json:"secret"`
	Class  string `json:"class,omitempty"` // the ID of the class, if the room is one of its meetings
}

// Kept asks for the rooms of passes, and has what is said of them.
type (
	Asking struct {
		Passes []Pass `json:"passes"` // KeptMax at most
	}
	Rooms struct {
		Rooms []Kept `json:"rooms"` // in the order of the passes
	}
	Kept struct {
		Room     string `json:"room"`
		Gone     bool   `json:"gone,omitempty"` // the pass opens nothing any more
		Out      bool   `json:"out,omitempty"`  // who asks was sent out, and is told nothing else
		Name     string `json:"name,omitempty"` // of who asks, in the room
		Code     string `json:"code,omitempty"`
		Protocol string `json:"protocol,omitempty"` // of the scenario shown, as people call it
		About    string `json:"about,omitempty"`    // the first sentence of its text
		People   int    `json:"people,omitempty"`   // how many have joined, besides who asks
		Here     int    `json:"here,omitempty"`     // how many of them are there
		Ended    bool   `json:"ended,omitempty"`
		Teaches  bool   `json:"teaches,omitempty"` // who asks
		Used     int64  `json:"used,omitempty"`    // seconds since 1970: when somebody was last there, to the hour
		Until    int64  `json:"until,omitempty"`   // likewise: when it is gone if nobody comes any more
		Page     string `json:"page,omitempty"`    // the path of the page that shows the room now

		// Withheld says why a room is gone, if the administrator may bring it back. Keep the pass then.
		Withheld string `json:"withheld,omitempty"`
	}
)

// A Build is what a page has to know of engines before it runs them.
type Build struct {
	Bridge int `json:"bridge"`
}

// A Refusal says why a request was not carried out.
type Refusal struct {
	Code string `json:"code"`
	Say  string `json:"say"`
}
