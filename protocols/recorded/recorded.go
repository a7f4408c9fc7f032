// Package recorded plays a recording of real code, as simtest, `quorumlab test` or `quorumlab gotest` writes it.
// web/docs/users/recordings.md describes the format.
//
// Each recording becomes a protocol with a fixed run: its steps are the events of a [sim.Tape], and its verdict is the one that the
// test reported. No code runs, so nothing can be added to the run.
package recorded

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Module is the WebAssembly module that plays recordings, and the name of their protocols.
const Module = "recorded"

// Language returns the protocol that stands for all recordings. It has no roles, and only serves to open them.
func Language() *engine.Protocol {
	return &engine.Protocol{Name: scenario.Recordings, Title: "Recording", Params: struct{}{}, Recorded: &engine.Recorded{Open: open}}
}

// Lookup returns a lookup function for [scenario.Parse] that accepts recordings, and leaves all protocols to others, which may be nil.
func Lookup(others func(name string) *engine.Protocol) func(name string) *engine.Protocol {
	return func(name string) *engine.Protocol {
		switch {
		case name == scenario.Recordings:
			return Language()
		case others == nil:
			return nil
		}
		return others(name)
	}
}

// A replay is a recording with what is derived from it. It does not change once it is open.
type replay struct {
	*recording.Recording
	verdict recording.Verdict

	hosts  []*host // servers, then clients
	byName map[string]*host
	links  []link
	groups []raftGroup

	events []sim.EventID // the first event of each step
	steps  []int         // the step of each cue
}

func open(text string) (*engine.Protocol, error) {
	parsed, err := recording.Parse(text)
	if err != nil {
		return nil, err
	}
	r := &replay{Recording: parsed, verdict: parsed.Check()}
	if len(r.Hosts) == 0 {
		return nil, &engine.ProgramError{Line: 1, Text: "the recording has no hosts to show; " + r.verdict.Title + ": " + r.verdict.Text}
	}
	r.addHosts()
	r.addFields()
	r.addLinks()
	r.addRaftGroups()
	tape := r.tape()
	info := r.summary()
	info.Open, info.Source, info.Tape = open, text, tape
	p := &engine.Protocol{
		Name:     Module,
		Title:    cmp.Or(brief(r.Test), "Recording"),
		About:    say.Sprintf("A recording of real code on a simulated network, with seed %d.", r.Seed),
		Roles:    []engine.Role{r.role("server", false), r.role("client", true)},
		Params:   struct{}{},
		Messages: []any{message{}},
		Timers:   []any{wake{}, retransmit{}},
		Results:  []any{read{}, write{}, succeeded{}, rejected{}, unknown{}}, // operations are not commands: nobody can issue one
		Layout:   engine.Ring,
		Seconds:  r.End > engine.Time(3*engine.Second) && r.End <= engine.Time(3*engine.Minute),
		Minutes:  r.End > engine.Time(3*engine.Minute),
		Stage:    r.stage,
		Answer:   r.answer(info),
		Recorded: info,
	}
	if len(r.groups) > 0 {
		p.Epoch, p.Statuses = termField, raftStatuses()
	}
	return p, nil
}
