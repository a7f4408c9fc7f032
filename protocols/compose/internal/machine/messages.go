package machine

import (
	"cmp"
	"strconv"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/backlog"
)

// A Payload is what a request or its response carries between services.
type Payload struct {
	Route   string
	ID, Key string
	Value   string // $it
}

// Requests between services that have no proxy between them. Number is the sender's.
type (
	ServiceRequest struct {
		Number  int `id:"true"`
		Payload Payload
	}
	ServiceResponse struct {
		Number  int `id:"true"`
		Payload Payload
		Failure string // "" for success
	}
)

// Label returns the route and the request's ID.
func (m ServiceRequest) Label() string { return m.Payload.Route + " " + m.Payload.ID }

// Label returns the request's ID.
func (m ServiceResponse) Label() string { return m.Payload.ID }

// Intent reports success or failure.
func (m ServiceResponse) Intent() engine.Intent {
	if m.Failure != "" {
		return engine.No
	}
	return engine.Yes
}

// Proxied is a proxy's own message, with the payload that the proxy doesn't look at.
type Proxied struct {
	Message any
	Payload Payload
}

// Kind is that of the proxy's message.
func (m Proxied) Kind() string {
	if m.Message == nil {
		return "Proxied"
	}
	return engine.KindOf(m.Message)
}

// Label returns the route and the request's ID.
func (m Proxied) Label() string { return m.Payload.Route + " " + m.Payload.ID }

// Intent is that of the proxy's message.
func (m Proxied) Intent() engine.Intent {
	if i, ok := m.Message.(engine.Intender); ok {
		return i.Intent()
	}
	return engine.Ask
}

// The messages with which an audit finds out whether the system has drained.
type (
	// Survey asks a machine for its unfinished work.
	Survey struct {
		Round   int  `id:"true"`
		First   bool // of its audit
		Doubted bool // see ledger
	}
	// Flush asks for Flushed, to show that a connection holds no earlier message.
	Flush struct{}
	// Flushed is the response.
	Flushed struct{}
	// Backlog is the response to a Survey.
	Backlog struct {
		Round    int `id:"true"`
		Shares   []partShare
		Running  []running
		Flushing []flushing
	}
)

type partShare struct {
	Part int
	backlog.Share
}

// running is a handler or a call that has not finished.
type running struct {
	Job  string
	Step int
}

// Text leaves out the jobs, of which there may be thousands.
func (b Backlog) Text() string {
	n := len(b.Running)
	for i := range b.Shares {
		n += len(b.Shares[i].Jobs)
	}
	return "Backlog jobs=" + strconv.Itoa(n)
}

// The commands of visitors.
type (
	// Visit runs one of the visitors' handlers, with a new $id and a $key.
	Visit struct {
		Route string `arg:"true" min:"1" max:"20" help:"the handler to run"`
		Keys  int    `min:"0" max:"1000000" print:"always" help:"$key is drawn from this many; 0 gives each request a key of its own"`
		Zipf  bool   `help:"draw key n with a probability proportional to 1/n, so that a few keys are hot"`
		After string `max:"20" help:"a route; $key is that of its last confirmed request"`
	}
	// Audit waits for the requests of a route to drain, and then runs the handler `on audit` for each, with the request's $id and $key. A
	// confirmed request is missing if $it is then empty or 0: it is still waiting if a queue or a handler holds it, and lost otherwise.
	Audit struct {
		Of    string `required:"true" min:"1" max:"20" help:"the route whose requests are checked"`
		Match bool   `help:"a request is also lost if $it is not its $id"`

		Count bool            `help:"$it is the number of times that the request took effect, even if the read is not known to count"`
		Wait  engine.Duration `min:"0ms" max:"1h" help:"the longest wait for queues and handlers to drain; 0ms means 45s"`

		With string `max:"20" help:"the handler to run in place of audit, such as audit-2"`
	}
)

// handlerName names the handler that reads each request back.
func (a *Audit) handlerName() string { return cmp.Or(a.With, plan.AuditRoute) }

// The results of visitors' commands.
type (
	// Confirmed means that the handler succeeded. Value is its last $it.
	Confirmed struct{ ID, Key, Value string }
	// Failed means that the handler failed. What it had done by then is not undone.
	Failed struct{ ID, Reason string }
	// Refused means that a fail statement with a reason rejected the request, and that no attempt ended in any other failure.
	Refused struct{ ID, Reason string }
	// Audited has the counts of an audit. Checked counts confirmed requests. Unchecked ones are those whose fate it could not tell.
	Audited struct{ Checked, Lost, Duplicated, Unchecked int }
)

// RequestID names a visit on the scoreboard.
func (Visit) RequestID(op engine.OpID) string { return RequestID(op) }

// Unscored keeps an audit out of the scoreboard's totals.
func (Audit) Unscored() {}

// Refuses says that the request was not served.
func (Refused) Refuses() {}

// Unsure says that the request may have taken effect.
func (Failed) Unsure() {}

// RequestID is the $id of the visit that a client operation stands for.
func RequestID(op engine.OpID) string { return "o" + strconv.Itoa(int(op)) }

// The timers.
type (
	// served ends the CPU's work on the first message in a server's inbox.
	served struct{}
	// resume ends a statement's wait.
	resume struct {
		Frame int `id:"true"`
	}
	// redeliver ends the pause after a consumer's handler has failed.
	redeliver struct {
		Task int `id:"true"`
	}
	// periodic starts an `every` handler.
	periodic struct{ Step int }
	// surveyDue starts a round of an audit's survey, or ends one that some machine has not answered.
	surveyDue struct{}
)

// Timers lists the machines' own timers.
func Timers() []any { return []any{served{}, resume{}, redeliver{}, periodic{}, surveyDue{}} }
