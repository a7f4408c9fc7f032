package recorded

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

// A message is one transmission. Its texts have passed through engine.Plain.
type message struct {
	Name, Detail string
	Role         recording.Role
	Lost         string // why it does not arrive
}

func (m message) Kind() string  { return m.Name }
func (m message) Label() string { return m.Detail }
func (m message) Text() string  { return joined(m.Name, " ", m.Detail) }
func (m message) Loss() string  { return m.Lost }

func (m message) Intent() engine.Intent {
	switch m.Role {
	case recording.Request:
		return engine.Ask
	case recording.Response:
		return engine.Yes
	case recording.Error, recording.Reset:
		return engine.No
	}
	return engine.Beat
}

// The timers.
type (
	wake       struct{ Cause string }
	retransmit struct{}
)

// The operations, and their results.
type (
	read struct {
		Key string `arg:"true"`
	}
	write struct {
		Key   string `arg:"true"`
		Value string `arg:"true"`
	}
	succeeded struct{ Value string }
	rejected  struct{ Error string }
	unknown   struct{ Error string }
)

func (r read) Label() string      { return engine.Plain(r.Key) }
func (w write) Label() string     { return engine.Plain(w.Key + "=" + w.Value) }
func (s succeeded) Label() string { return s.Value }
func (s succeeded) Text() string  { return s.Value }
func (r rejected) Text() string   { return joined("rejected", ": ", r.Error) }
func (u unknown) Text() string    { return joined("outcome unknown", ": ", u.Error) }
func (rejected) Refuses()         {}
func (unknown) Unsure()           {}

func resultOf(op *recording.Op) any {
	switch {
	case op.Result == recording.Reject:
		return rejected{engine.Plain(strings.TrimPrefix(op.Error, "rejected: "))}
	case op.Result == recording.Unknown:
		return unknown{engine.Plain(op.Error)}
	case op.Write:
		return succeeded{"ok"}
	}
	return succeeded{cmp.Or(engine.Plain(op.Value), "no value")}
}

// joined adds a detail to a text, if there is one.
func joined(text, separator, detail string) string {
	if detail == "" {
		return text
	}
	return text + separator + detail
}

// brief is a recorded text where only about a line fits.
func brief(text string) string { return engine.Plain(recording.Clip(text, 120)) }
