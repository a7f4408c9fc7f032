package schema

import "quorumlab/protocols/engine"

// DesignRequests are about a system's text, and need no session. The modules system and system-raft handle them.
type DesignRequests interface {
	// describe: what the canvas shows of the system in the body.
	Describe(*Request) (*DesignDescription, error)
	// edit: applies the gesture on the body's first line to the system on its other lines.
	Edit(*Request) (*EditedDesign, error)
	// verdict: runs the system in the body, a slice at a time, without recording it.
	Verdict(*Request) (*VerdictResponse, error)
	// breaks [I M]: the faults that can be applied to the system in the body, or its text with fault I at its moment M (both from 0).
	Breaks(*Request) (*BreaksResponse, error)
	// exercise NAME [runs | run I] [secret-bytes=N] [spec-bytes=N]: an exercise, the runs that grade a design, or the result of one.
	// The body has the secret, the spec and the design's text, in that order. Only the lengths separate them, so no design can pass for
	// a spec.
	Exercise(*Request) (*ExerciseResponse, error)
}

type EditedDesign struct {
	Text  string `json:"text"`
	Added string `json:"added"` // the name of the component that was added or renamed, or ""
}

// A DesignDescription is a design as package protocols/compose/edit describes it. A gesture is one line that edits the text.
type DesignDescription struct {
	Components  []DesignComponent  `json:"components"`
	Connections []DesignConnection `json:"connections"`
	Offers      []DesignOffer      `json:"offers"`
	Loads       []DesignLoad       `json:"loads"`
	Incidents   []DesignIncident   `json:"incidents"`
	Targets     []DesignTarget     `json:"targets"`
	Regions     []DesignRegion     `json:"regions"`
	Notes       []DesignNote       `json:"notes"`
	Title       string             `json:"title"` // from the line "# Title:", or ""; the gesture title sets it

	// Run is the text without its title, notes and positions, on the same lines. While it is unchanged, so is the run.
	Run string `json:"run"`
	// End is when the audit starts, or else the run ends. It is a lower bound if the text waits for a goal before that.
	End     engine.Time `json:"end"`
	Audited bool        `json:"audited"`
	Next    DesignStep  `json:"next"`
}

type DesignComponent struct {
	Name      string          `json:"name"`
	Role      string          `json:"role"`   // visitors, service, job, proxy, breaker, queue, store, cache, coordinator or provider
	Title     string          `json:"title"`  // "Kafka"
	Engine    string          `json:"engine"` // "" unless it is a part
	Help      string          `json:"help"`
	Line      int             `json:"line"`
	Machines  []string        `json:"machines"`
	Settings  []DesignSetting `json:"settings"`
	Remove    string          `json:"remove"`   // the gesture; "" if it must stay
	Summary   string          `json:"summary"`  // the setting that matters most, such as "acks=1", or ""
	Position  *DesignPoint    `json:"position"` // null until someone has placed it
	Handlers  []DesignHandler `json:"handlers"`
	Placement []DesignSetting `json:"placement"` // the region of each machine
	Faults    []DesignFault   `json:"faults"`
	Rename    string          `json:"rename"`   // the gesture, without the new name
	AddRoute  string          `json:"addRoute"` // the gesture, without the route's name; "" unless it is a service or visitors
}

// A DesignPoint is the center of a box or a note, in the diagram's own pixels.
type DesignPoint struct {
	X int `json:"x"`
	Y int `json:"y"`
}

type DesignSetting struct {
	Name    string   `json:"name"`
	Help    string   `json:"help"`
	Value   string   `json:"value"`
	Default string   `json:"default"`
	Type    string   `json:"type"`
	Min     string   `json:"min"`
	Max     string   `json:"max"`
	Choices []string `json:"choices"`
	Main    bool     `json:"main"`
	Bug     bool     `json:"bug"`     // it injects a bug
	Initial string   `json:"initial"` // what the canvas adds a component with; "" if that is the default
	Gesture string   `json:"gesture"` // without the value
}

type DesignHandler struct {
	Name       string            `json:"name"`  // its route, its queue, or "every"
	Title      string            `json:"title"` // "on order", "every 1s"
	Settings   []DesignSetting   `json:"settings"`
	Remove     string            `json:"remove"`
	Statements []DesignStatement `json:"statements"`
}

// A DesignStatement is a line of a handler. Its gestures are "" where they are impossible.
type DesignStatement struct {
	Line   int    `json:"line"`
	Depth  int    `json:"depth"`
	Text   string `json:"text"`
	Up     string `json:"up"`
	Down   string `json:"down"`
	Remove string `json:"remove"`
}

// A DesignFault is an incident that a box offers.
type DesignFault struct {
	Kind  string `json:"kind"`
	Title string `json:"title"` // "Crash"
	Help  string `json:"help"`
	Whole bool   `json:"whole"` // it hits the whole box rather than one machine

	// Gesture is to be followed by a box or a machine, and a time such as 12.5s. The engine picks the nearest time that works, and the
	// duration.
	Gesture string `json:"gesture"`
}

// A DesignConnection is what one handler sends to one box, or what a queue or a proxy passes on to a service.
type DesignConnection struct {
	From     string          `json:"from"`
	To       string          `json:"to"`
	Title    string          `json:"title"`
	Line     int             `json:"line"`
	Settings []DesignSetting `json:"settings"`
	Remove   string          `json:"remove"`
	Also     []string        `json:"also"` // the other statements that disconnecting removes
	ID       string          `json:"id"`   // unique, and unchanged by edits of other connections

	// Via is the proxy that a request passes through, or "". The arrow ends there, since the proxy has its own connection to the service.
	Via     string `json:"via"`
	Handler string `json:"handler"` // the name of the handler in From that sends it, or ""
	Label   string `json:"label"`   // "order", "charge, refund", "consume"
	Detail  string `json:"detail"`  // "timeout 500ms · 3 attempts", or ""
	Order   int    `json:"order"`   // its place among the handler's connections, from 1; 0 if it is the only one
}

// A DesignOffer is a connection that can be added.
type DesignOffer struct {
	From    string `json:"from"`
	To      string `json:"to"`
	Title   string `json:"title"`
	Help    string `json:"help"`
	Gesture string `json:"gesture"`

	// Handler is where it is written, such as "on order", if the service has several. The title ends with it, in parentheses.
	Handler string `json:"handler"`
}

type DesignLoad struct {
	Visitors string          `json:"visitors"`
	Route    string          `json:"route"`
	Title    string          `json:"title"`
	Settings []DesignSetting `json:"settings"`
	Start    engine.Time     `json:"start"`
	End      engine.Time     `json:"end"`  // 0 if it lasts for the whole run
	Rate     int             `json:"rate"` // requests a second
}

type DesignIncident struct {
	Title   string      `json:"title"`   // "10s to 22s: log.n1 crashes"
	Machine string      `json:"machine"` // "" unless it is about one machine
	Remove  string      `json:"remove"`
	Line    int         `json:"line"`  // of its first action
	Label   string      `json:"label"` // the title without its times
	Box     string      `json:"box"`   // "" unless it is about one box
	Start   engine.Time `json:"start"`
	End     engine.Time `json:"end"`  // equal to Start for a single action, and -1 if nothing repairs it
	Move    string      `json:"move"` // the gesture, to be followed by a start and a duration; "" if its times depend on the run
}

type DesignTarget struct {
	Line  int            `json:"line"`
	Goal  string         `json:"goal"`
	Title string         `json:"title"`
	Bound *DesignSetting `json:"bound"` // if it is a number that the reader can change
}

type DesignRegion struct {
	Name     string   `json:"name"`
	Machines []string `json:"machines"`
}

type DesignNote struct {
	Name     string       `json:"name"`
	Text     string       `json:"text"`
	Position *DesignPoint `json:"position"`
	Rewrite  string       `json:"rewrite"` // the gesture, without the new text
	Remove   string       `json:"remove"`
}

// A DesignStep suggests what to do next.
type DesignStep struct {
	Text     string `json:"text"`
	Label    string `json:"label"`
	Gesture  string `json:"gesture"`
	Box      string `json:"box"` // the component to connect, if the gesture is only the likeliest of its offers
	Optional bool   `json:"optional"`
}
