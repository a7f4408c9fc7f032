// Package clicktest plays a sandbox as a reader who clicks at random, for the tests of end cards. A visit is only scenario text, so a
// failure can be replayed with the command line or pasted into the page.
package clicktest

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/sandbox"
)

// A Visit is a sandbox after some clicks.
type Visit struct {
	Protocol *engine.Protocol
	Text     string // the scenario, up to the end card
	Moves    []Move

	basic  bool
	script *scenario.Script
	world  *sim.World
	random *rand.Rand
}

// Play opens a protocol's sandbox, sometimes changes a setting, and clicks from one up to some faults, many of which it repairs. Any
// action of the menus can be a fault.
func Play(p *engine.Protocol, seed, faultsMax int) (*Visit, error) {
	return play(&Visit{Protocol: p}, seed, faultsMax)
}

// PlayBasic is like [Play], but only presses incidents, stops or slows nodes, and cuts links in both directions.
func PlayBasic(p *engine.Protocol, seed, faultsMax int) (*Visit, error) {
	return play(&Visit{Protocol: p, basic: true}, seed, faultsMax)
}

var basicLine = regexp.MustCompile(`^(crash \w+$|pause|lose|slow|isolate|partition|cut .* both=true)`)

func play(v *Visit, seed, faultsMax int) (*Visit, error) {
	if err := v.open(seed); err != nil {
		return nil, err
	}
	for range 1 + v.random.IntN(faultsMax) {
		v.move(v.fault)
		for n := 0; n < 2 && v.oneIn(2); n++ {
			if len(v.repairs()) > 0 {
				v.move(v.repair)
			}
		}
	}
	v.Text += "run " + v.settle().String() + "\n"
	return v, nil
}

func (v *Visit) open(seed int) (err error) {
	box := v.Protocol.Sandbox
	v.Text = strings.TrimSpace(box.Scenario) + "\n"
	v.random = rand.New(rand.NewPCG(uint64(seed), uint64(len(box.Scenario))))
	if v.oneIn(3) && len(box.Settings) > 0 {
		v.changeSetting()
	}
	if v.script, err = scenario.Parse(v.Text, func(string) *engine.Protocol { return v.Protocol }); err != nil {
		return err
	}
	result, err := scenario.Run(v.script)
	if err != nil {
		return err
	}
	v.world = result.Main().Recording().Head()
	v.world.Run(engine.Time(box.Warmup))
	return nil
}

func (v *Visit) changeSetting() {
	s := pick(v, v.Protocol.Sandbox.Settings...)
	head, rest, _ := strings.Cut(v.Text, "\n")
	words := slices.DeleteFunc(strings.Fields(head), func(w string) bool { return strings.HasPrefix(w, s.Param+"=") })
	v.Text = strings.Join(words, " ") + " " + s.Param + "=" + engine.Quote(pick(v, s.Choices...)) + "\n" + rest
}

// move waits, more often a little than a lot, and then tries clicks until one applies. The odd microseconds keep a click apart from
// the engine's own events.
func (v *Visit) move(click func() bool) {
	limit := int64(v.settle()/engine.Millisecond) >> v.random.IntN(4)
	v.world.Run(v.world.Now() + engine.Time(1+v.random.Int64N(limit))*engine.Time(engine.Millisecond) + 7)
	for tries := 0; tries < 20 && v.world.Ending() == nil && !click(); tries++ {
	}
}

func (v *Visit) fault() bool {
	if v.oneIn(7) {
		return v.press(false)
	}
	line := v.fromMenu()
	return (!v.basic || basicLine.MatchString(line)) && v.do(line, false)
}

// repair ends one or more of the faults that last.
func (v *Visit) repair() bool {
	if v.oneIn(6) {
		return v.press(true)
	}
	line := pick(v, v.repairs()...)
	if verb, _, _ := strings.Cut(line, " "); (verb == "heal" || verb == "release") && v.oneIn(2) {
		line = verb // of everything
	}
	return v.do(line, true)
}

// do applies a line, unless the page would refuse it.
func (v *Visit) do(line string, repair bool) bool {
	a, err := v.parse(line)
	if err != nil || v.world.Pointless(a) != nil {
		return false
	}
	return v.apply(Move{Repair: repair}, "", a)
}

func (v *Visit) parse(line string) (sim.Action, error) {
	words, err := engine.Words(line)
	if err != nil {
		return nil, err
	}
	return v.world.ParseAction(words)
}

// press tries the button of an incident.
func (v *Visit) press(repair bool) bool {
	in := pick(v, v.Protocol.Sandbox.Incidents...)
	if in.Repairs != repair || in.Interactive && v.basic {
		return false
	}
	sandbox.Await(v.world, &in)
	actions, chapter, err := v.script.ResolveIncident(v.world, &in)
	if err != nil || v.world.Ending() != nil {
		return false
	}
	heading := "at " + v.world.Position().String() + " " + chapter.String() + "\n"
	return v.apply(Move{Repair: repair, Incident: in.Title, Chapter: chapter.Title}, heading, actions...)
}

// apply adds a move with those of some actions that apply, and reports whether there are any.
func (v *Visit) apply(m Move, heading string, actions ...sim.Action) bool {
	m.At = v.world.Now()
	text := heading
	for _, a := range actions {
		if at := v.world.Position(); v.world.Apply(a) == nil {
			m.Lines = append(m.Lines, sim.Line(a))
			text += "at " + at.String() + " " + sim.Line(a) + "\n"
		}
	}
	if len(m.Lines) > 0 {
		v.Text, v.Moves = v.Text+text, withMove(v.Moves, m)
	}
	return len(m.Lines) > 0
}

// repairs returns the lines that would end a fault.
func (v *Visit) repairs() (lines []string) {
	for _, m := range v.Moves {
		lines = append(lines, m.undo...)
	}
	return lines
}

func (v *Visit) settle() engine.Duration { return v.Protocol.Sandbox.Settle }

// while returns a part of the time to settle.
func (v *Visit) while() string {
	return (v.settle() / pick[engine.Duration](v, 2, 3, 10)).Rounded().String()
}

func (v *Visit) oneIn(n int) bool { return v.random.IntN(n) == 0 }

// sometimes returns some words once in n times, and otherwise none.
func (v *Visit) sometimes(n int, words string) string {
	if v.oneIn(n) {
		return " " + words
	}
	return ""
}

// pick returns one of some options, or the zero value if there are none.
func pick[T any](v *Visit, options ...T) (picked T) {
	if len(options) == 0 {
		return picked
	}
	return options[v.random.IntN(len(options))]
}
