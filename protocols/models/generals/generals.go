package generals

import (
	"strconv"

	"quorumlab/protocols/engine"
)

type (
	// A Messenger carries one message of a plan's handshake.
	Messenger struct {
		Plan, Number int
		Dawn         engine.Time
	}
	// A LastMessenger carries the message that is never acknowledged.
	LastMessenger Messenger
)

// Label shows the message's position in the handshake, and Epoch colors it by plan.
func (m Messenger) Label() string     { return strconv.Itoa(m.Number) }
func (m LastMessenger) Label() string { return strconv.Itoa(m.Number) }
func (m Messenger) Epoch() int64      { return int64(m.Plan) }
func (m LastMessenger) Epoch() int64  { return int64(m.Plan) }

// Attack makes the initiator propose an attack. At dawn it returns Attacked or Retreated, without knowing what the other general did.
type (
	Attack    struct{}
	Attacked  struct{}
	Retreated struct{}
)

func (Attacked) Text() string  { return "attacked" }
func (Retreated) Text() string { return "did not attack" }

// Refuses marks the result as a failure.
func (Retreated) Refuses() {}

type dawn struct{}

// Params are the parameters of a cluster.
type Params struct {
	Messages         int             `help:"length of the handshake: the plan, then acknowledgments in alternating directions" min:"1" max:"99" fixed:"both generals must know which message is the last"`
	Messengers       int             `help:"how many copies of each message are sent" min:"1" max:"20"`
	Dawn             engine.Duration `help:"time from the proposal to the attack" min:"1ms" max:"1h"`
	RequireAgreement bool            `help:"whether a lone attack ends the run as a violation, instead of only being counted"`
}

func defaults() Params { return Params{Messages: 3, Messengers: 1, Dawn: 5 * engine.Second} }

func explored() Params {
	p := defaults()
	p.RequireAgreement = true
	return p
}

func role(name, help string, commands ...any) engine.Role {
	const two = "the problem has exactly two generals"
	return engine.Role{Name: name, Letter: 'n', Min: 1, Default: 1, Max: 1, Help: help, Commands: commands, NoAdd: two, NoRemove: two,
		New: engine.New(func(c engine.Config[Params]) engine.Node { return &general{Config: c} })}
}

// Protocol is the Two Generals problem, with a handshake of a fixed length.
var Protocol = engine.Protocol{
	Name:  "generals",
	Title: "Two Generals",
	About: "A model of the Two Generals problem. Two generals must attack together or not at all, but their messengers can be captured. " +
		"However many acknowledgments they exchange, losing the last one leaves its sender to attack alone.",
	Roles: []engine.Role{
		role("initiator", "the general who proposes an attack", Attack{}),
		role("responder", "the general who receives the plan"),
	},
	Params:   defaults(),
	Messages: []any{Messenger{}, LastMessenger{}},
	Timers:   []any{dawn{}},
	Results:  []any{Attacked{}, Retreated{}},
	Assumes:  engine.Assumptions{Crashes: engine.Never, ReadsClock: true},
	Explore: engine.Exploration{Params: explored(), Commands: func(members []engine.NodeID) []engine.Asked {
		return []engine.Asked{{To: members[0], Event: Attack{}}}
	}},
	Invariants: invariants(),
	Goals:      goals(),
	Layout:     engine.Chain,
	Stage:      stage,
	Sandbox:    sandbox(),
	Answer:     answer,
	Epoch:      "plan",
	Statuses: []engine.Status{
		{Name: "idle", Shape: engine.Circle, Means: "knows of no plan"},
		{Name: "waiting", Shape: engine.Diamond, Means: "will not attack unless the next message arrives"},
		{Name: "committed", Label: "will attack", Shape: engine.Hexagon, Means: "expects no further message and will attack at dawn"},
		{Name: "attacked", Shape: engine.Square, Means: "attacked at the last dawn that it knew of"},
		{Name: "retreated", Label: "stayed in camp", Shape: engine.Octagon, Means: "was still missing a message at dawn"},
	},
	Kinds: []engine.Kind{
		{Name: "Messenger", Intent: engine.Ask, Means: "carries the plan or an acknowledgment, and asks for an acknowledgment in return"},
		{Name: "LastMessenger", Intent: engine.Tell, Means: "carries the last message of the handshake, which is not acknowledged"},
	},
}
