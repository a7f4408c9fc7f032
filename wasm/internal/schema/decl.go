package schema

import "quorumlab/protocols/engine"

type ListResponse struct {
	Protocols []ProtocolName `json:"protocols"`
}

type ProtocolName struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

type OthersResponse struct {
	Protocols []Translation `json:"protocols"`
}

// A Translation is a scenario, adapted to another protocol.
type Translation struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	Text  string `json:"text"`
}

type DeclareResponse struct {
	Decl Decl `json:"decl"`
}

// A Decl is a protocol's description of itself.
type Decl struct {
	Name       string          `json:"name"`
	Title      string          `json:"title"`
	About      string          `json:"about" ts:"optional"`
	Layout     engine.Layout   `json:"layout"`
	Seconds    bool            `json:"seconds,omitempty"`   // its runs play out over seconds rather than single messages
	Minutes    bool            `json:"minutes,omitempty"`   // or over minutes
	Epoch      string          `json:"epoch" ts:"optional"` // its name for an epoch, such as "term"; empty if it has none
	Masses     bool            `json:"masses,omitempty"`    // it has bulk traffic, crowds or charts
	Outcomes   bool            `json:"outcomes,omitempty"`  // it decides one value, and the checker can find those still open
	Model      bool            `json:"model,omitempty"`     // it says how a single copy of the data would respond
	Keyed      bool            `json:"keyed,omitempty"`     // its clients read and write keys, so all consistency models apply
	Roles      []RoleDecl      `json:"roles"`
	Statuses   []StatusDecl    `json:"statuses"`
	Kinds      []KindDecl      `json:"kinds"`
	Params     []Field         `json:"params" ts:"optional"`
	Mistakes   []Field         `json:"mistakes" ts:"optional"` // the injectable bugs
	World      []Field         `json:"world" ts:"optional"`    // the simulator's parameters, such as latency and loss
	Commands   []CommandDecl   `json:"commands" ts:"optional"`
	Decisions  []DecisionDecl  `json:"decisions,omitempty"`
	Goals      []GoalDecl      `json:"goals" ts:"optional"`
	Panels     []PanelDecl     `json:"panels" ts:"optional"`
	Spans      []SpanDecl      `json:"spans" ts:"optional"`
	Invariants []InvariantDecl `json:"invariants" ts:"optional"`
	Assumes    string          `json:"assumes" ts:"optional"`
	Sandbox    *SandboxDecl    `json:"sandbox,omitempty"`
	Recording  *Recording      `json:"recording,omitempty"`
}

// A Field is a value that the user can set: a parameter, an injectable bug, or a field of a command or goal. Its type is int, bool,
// string, duration, time, node, share or distribution; "list of" one of these; or the name of a named string type.
type Field struct {
	Name     string   `json:"name"`
	Type     string   `json:"type"`
	Value    string   `json:"value" ts:"optional"`
	Help     string   `json:"help,omitempty"`
	Min      string   `json:"min,omitempty"`
	Max      string   `json:"max,omitempty"`
	Mistake  string   `json:"mistake,omitempty"`  // for an injectable bug, what the engine does wrong when it is on
	Alias    string   `json:"alias,omitempty"`    // the real system's keys, each with an optional unit: "linger.ms:ms"
	Values   string   `json:"values,omitempty"`   // the real system's values, as THEIRS=OURS pairs
	OneOf    []string `json:"oneof,omitempty"`    // the allowed values of a string
	Arg      bool     `json:"arg,omitempty"`      // a positional argument, written before the name=value words
	Required bool     `json:"required,omitempty"` // a named field that must be given
	Optional bool     `json:"optional,omitempty"` // a positional argument that may be omitted
}

type RoleDecl struct {
	Name    string `json:"name"`
	Letter  string `json:"letter"`
	Min     int    `json:"min"`
	Max     int    `json:"max"`
	Default int    `json:"default"`
	Outside bool   `json:"outside" ts:"optional"`
	Crowd   int    `json:"crowd,omitempty"` // with at least this many nodes, the role is drawn as one
	Help    string `json:"help" ts:"optional"`
}

type StatusDecl struct {
	Name  string       `json:"name"`
	Shape engine.Shape `json:"shape"`
	Means string       `json:"means" ts:"optional"`
	Label string       `json:"label,omitempty"` // shown in place of the name
}

type KindDecl struct {
	Name   string        `json:"name"`
	Intent engine.Intent `json:"intent"`
	Means  string        `json:"means"`
}

type CommandDecl struct {
	Name   string  `json:"name"`
	Role   string  `json:"role"`
	Letter string  `json:"letter"`
	Does   *string `json:"does,omitempty"` // a verb phrase to show if the name is not a verb
	Fields []Field `json:"fields"`
}

// A DecisionDecl is a point at which a person can choose for a node, with the action decide.
type DecisionDecl struct {
	Name    string   `json:"name"`
	Help    string   `json:"help"`
	Options []string `json:"options"`
}

type GoalDecl struct {
	Name    string  `json:"name"`
	Help    string  `json:"help"`
	Label   string  `json:"label,omitempty"`   // completes "Run until …"; for a measure, a noun phrase
	Measure bool    `json:"measure,omitempty"` // it has a numeric value, and is reached when that is not zero
	Fields  []Field `json:"fields"`
}

type PanelDecl struct {
	Name    string           `json:"name"`
	Kind    engine.PanelKind `json:"kind"`
	Legend  string           `json:"legend" ts:"optional"`
	Label   string           `json:"label,omitempty"`   // shown in place of the name
	OnStage bool             `json:"onStage,omitempty"` // the stage shows the same data
	Every   *engine.Duration `json:"every,omitempty"`   // for a time series, which no frame has: the length of an interval
}

// A SpanDecl is a period during which a node believes something about itself, such as holding a lease.
type SpanDecl struct {
	Name  string `json:"name"`
	Means string `json:"means"`           // completes a sentence whose subject is the node
	Label string `json:"label,omitempty"` // shown in place of the name
}

type InvariantDecl struct {
	Name  string `json:"name"`
	Title string `json:"title"`
}

type SandboxDecl struct {
	Question     string          `json:"question"`
	Settings     []SettingDecl   `json:"settings"`
	RewindReason string          `json:"rewindReason,omitempty"` // why an incident that comes too late rewinds the run
	Incidents    []IncidentDecl  `json:"incidents"`
	Warmup       engine.Duration `json:"warmup"`
	Settle       engine.Duration `json:"settle"`
}

type SettingDecl struct {
	Param   string   `json:"param"`
	Name    string   `json:"name"`
	Choices []string `json:"choices"`
}

type IncidentDecl struct {
	Name  string `json:"name"`
	Title string `json:"title"`
	Icon  string `json:"icon"`
}

// A Recording is what a recording of real code says about its run. The run can't be changed, and its texts are shown verbatim.
type Recording struct {
	Seed    string       `json:"seed"`
	End     engine.Time  `json:"end"`
	Verdict Verdict      `json:"verdict"`          // degraded if the run was aborted or checked nothing
	Title   string       `json:"title"`            // the verdict in a few words
	Text    string       `json:"text"`             // and in a sentence
	Detail  string       `json:"detail,omitempty"` // further lines of the failure, such as a stack trace
	Event   *int64       `json:"event,omitempty"`  // the event that shows the failure, if one does
	T       *engine.Time `json:"t,omitempty"`
	// Cited says that the outcome's steps are those that the failure cites, and that Event is one of them. Each step is pinned to the
	// sender and the receiver of its message, or to its host if it has no message.
	Cited bool `json:"cited,omitempty"`
}
