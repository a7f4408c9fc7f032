// Package clicktest plays a sandbox as a reader who clicks at random, for the tests of end cards. A visit is only scenario text, so a
// failure can be replayed with the command line or pasted into the page.
package clicktest

import (
	"math/rand/v2"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/sandbox"
)

// A Move is one click. Each has a time of its own.
type Move struct {
	At     engine.Time
	Ended  engine.Time // when a repair ended it, or 0
	Line   string      // "incident" for an incident's button
	Repair bool

	undo string
}

// A Visit is a sandbox after some clicks.
type Visit struct {
	Protocol *engine.Protocol
	Text     string // the scenario, up to the end card
	Moves    []Move

	script *scenario.Script
	world  *sim.World
	random *rand.Rand
}

// Play opens a protocol's sandbox, sometimes changes a setting, and clicks from one up to some faults, many of which it repairs.
func Play(p *engine.Protocol, seed, faultsMax int) (*Visit, error) {
	v := &Visit{Protocol: p, Text: strings.TrimSpace(p.Sandbox.Scenario) + "\n"}
	v.random = rand.New(rand.NewPCG(uint64(seed), uint64(len(p.Sandbox.Scenario))))
	if v.random.IntN(3) == 0 {
		v.changeSetting()
	}
	if err := v.open(); err != nil {
		return nil, err
	}
	for range 1 + v.random.IntN(faultsMax) {
		v.fault()
		for n := 0; n < 2 && v.random.IntN(2) == 0; n++ {
			v.repair()
		}
	}
	v.Text += "run " + p.Sandbox.Settle.String() + "\n"
	return v, nil
}

func (v *Visit) changeSetting() {
	if len(v.Protocol.Sandbox.Settings) == 0 {
		return
	}
	s := pick(v, v.Protocol.Sandbox.Settings...)
	head, rest, _ := strings.Cut(v.Text, "\n")
	words := slices.DeleteFunc(strings.Fields(head), func(w string) bool { return strings.HasPrefix(w, s.Param+"=") })
	v.Text = strings.Join(words, " ") + " " + s.Param + "=" + engine.Quote(pick(v, s.Choices...)) + "\n" + rest
}

func (v *Visit) open() (err error) {
	if v.script, err = scenario.Parse(v.Text, func(string) *engine.Protocol { return v.Protocol }); err != nil {
		return err
	}
	result, err := scenario.Run(v.script)
	if err != nil {
		return err
	}
	v.world = result.Main().Recording().Head()
	v.world.Run(engine.Time(v.Protocol.Sandbox.Warmup))
	return nil
}

// wait lets time pass, more often a little than a lot. The odd microseconds keep a click apart from the engine's own events.
func (v *Visit) wait() {
	limit := int64(v.Protocol.Sandbox.Settle/engine.Millisecond) >> v.random.IntN(4)
	v.world.Run(v.world.Now() + engine.Time(1+v.random.Int64N(limit))*engine.Time(engine.Millisecond) + 7)
}

// fault waits, and then tries clicks until one applies.
func (v *Visit) fault() {
	v.wait()
	for tries := 0; tries < 20 && v.world.Ending() == nil; tries++ {
		if m, ok := v.click(); ok {
			m.At = v.world.Now()
			v.Moves = append(v.Moves, m)
			return
		}
	}
}

func (v *Visit) click() (m Move, ok bool) {
	if v.random.IntN(7) == 0 {
		return v.incident()
	}
	m.Line, m.undo = v.fromMenu()
	return m, m.Line != "" && v.do(m.Line)
}

// repair ends one of the faults that last.
func (v *Visit) repair() {
	lasting := slices.DeleteFunc(slices.Clone(v.Moves), func(m Move) bool { return m.undo == "" || m.Ended != 0 })
	if len(lasting) == 0 || v.world.Ending() != nil {
		return
	}
	v.wait()
	undo := pick(v, lasting...).undo
	if !v.do(undo) {
		return
	}
	for i := range v.Moves {
		if m := &v.Moves[i]; m.undo == undo && m.Ended == 0 {
			m.Ended = v.world.Now()
		}
	}
	v.Moves = append(v.Moves, Move{At: v.world.Now(), Line: undo, Repair: true})
}

// do applies a line, unless the page would refuse it.
func (v *Visit) do(line string) bool {
	words, err := engine.Words(line)
	if err != nil {
		return false
	}
	a, err := v.world.ParseAction(words)
	return err == nil && v.world.Pointless(a) == nil && v.apply(a)
}

func (v *Visit) apply(a sim.Action) bool {
	at := v.world.Position()
	if v.world.Apply(a) != nil {
		return false
	}
	v.Text += "at " + at.String() + " " + sim.Line(a) + "\n"
	return true
}

func (v *Visit) incident() (m Move, ok bool) {
	in := pick(v, v.Protocol.Sandbox.Incidents...)
	if in.Repairs || in.Interactive {
		return m, false
	}
	sandbox.Await(v.world, &in)
	actions, chapter, err := v.script.ResolveIncident(v.world, &in)
	if err != nil || len(actions) == 0 || v.world.Ending() != nil {
		return m, false
	}
	v.Text += "at " + v.world.Position().String() + " " + chapter.String() + "\n"
	for _, a := range actions {
		v.apply(a)
		switch a := a.(type) {
		case sim.Crash:
			m.undo = "restart " + a.Node.String()
		case sim.Cut, sim.Isolate, sim.Partition:
			m.undo = "heal"
		}
	}
	m.Line = "incident"
	return m, true
}

func pick[T any](v *Visit, options ...T) T { return options[v.random.IntN(len(options))] }
