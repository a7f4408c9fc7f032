// Package rerun replays a run's faults with other settings, and searches for the setting that prevents its harm.
//
// [Vary] applies the original's actions at the same times to a cluster with other settings, and reports those that don't apply
// there. A [Search] does that for one candidate [Fix] after another: first the injected bugs switched off, then the fixes that the
// engine declares, and last the other choices of the sandbox's settings, which are guesses.
//
// One better run proves little, since any setting also changes the timing. So a candidate must help in the reader's own run, also when
// that goes on for longer, and must never relapse in shifted runs, whose faults come at other moments and with other seeds. It fails if
// it only evades the test, as by acknowledging nothing. And it needs proof or evidence. Proof is that it switches the bugs off, or
// restores the guarantee that was violated. Evidence is that the unchanged settings have the trouble in several of the shifted runs. A
// setting that the violated guarantee names needs no evidence, while one that has no bearing on that guarantee is never a fix.
//
// For example, Kafka with acks=1 and unclean elections loses a record when its leader crashes at the wrong moment. With commit=after
// the crash may miss that moment, but durability is still waived because of acks=1. So the end card offers acks=all, which the
// guarantee names, if the same crash then loses nothing, and nor do the shifted ones.
package rerun

import (
	"math"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/effort"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/sandbox"
)

// responseWait is how much longer a run without load may take if operations are still open at its end.
const responseWait = 60 * engine.Second

// An Original is the run to vary.
type Original struct {
	Script  *scenario.Script
	Actions []sim.Placed
	Marks   []scenario.Mark
	End     engine.Time // -1 if it plays on

	Sandbox bool
	// Conditional says that a goal or a violation determined the end. With other settings the same can take longer.
	Conditional bool
	// Stopped says that a violation ended the run.
	Stopped bool
	// Overridden says that the new settings hold throughout, so the run's own set actions for them are left out.
	Overridden bool

	// Unless seed is 0, the run goes on with that seed from the action with the index reseeded.
	seed, reseeded int
}

// WaitsForGoal reports whether a branch has a line that runs until a goal, which makes it [Original.Conditional].
func WaitsForGoal(b *scenario.Branch) bool {
	return slices.ContainsFunc(b.Items, func(it scenario.Item) bool {
		_, waits := it.Do.(scenario.Until)
		return waits
	})
}

// A Dropped is a line that does not apply with the new settings, or not fully.
type Dropped struct {
	Line, Why string

	action int // the original's, or the first of its incident
}

// A variation is the original's actions, applied at the same times to a cluster with other settings.
type variation struct {
	dropped []Dropped
	from    []int

	original *Original
	settings []engine.Word
	script   *scenario.Script
	world    *sim.World
	meter    effort.Meter
	take     scenario.Take
	next     int  // the original's next action
	loaded   bool // a load is running
	skipped  bool // an incident did not apply
}

// A Varied is the original with other settings.
type Varied struct {
	Text    string
	Dropped []Dropped
	From    []int // for each action of Text, the index of the original's action that it stands for
}

// Vary returns scenario text for the original with other settings, and the lines that it had to drop. It simulates the run as far as
// needed to resolve incidents and to find the end.
func Vary(o *Original, settings string, bounds scenario.Bounds) (Varied, error) {
	v, err := begin(o, settings, bounds, false)
	if err != nil {
		return Varied{}, err
	}
	budget := math.MaxInt
	if v.act(&budget); !v.loaded || v.world.Protocol().System != nil {
		v.finish(&budget)
	}
	return Varied{v.script.Recorded([]scenario.Take{v.take}).String(), v.dropped, v.from}, nil
}

func begin(o *Original, settings string, bounds scenario.Bounds, check bool) (*variation, error) {
	words, err := o.Script.Cluster.ParseSettings(settings)
	if err != nil {
		return nil, err
	}
	script, err := o.Script.With(words)
	if err != nil {
		return nil, err
	}
	if err := bounds.Check(script); err != nil {
		return nil, err
	}
	w, err := NewWorld(script, check)
	if err != nil {
		return nil, err
	}
	v := &variation{original: o, settings: words, script: script, world: w, take: scenario.Take{Name: scenario.Main, Until: o.End}}
	v.loaded = o.Sandbox || slices.ContainsFunc(o.Actions, func(a sim.Placed) bool { _, load := a.Action.(sim.Load); return load })
	if o.Stopped || o.Conditional && !v.loaded {
		v.take.Until += engine.Time(sandbox.Settle(w.Protocol()))
	}
	return v, nil
}

// NewWorld returns a script's starting state, without a recording. With check, the world can be examined for a verdict.
func NewWorld(script *scenario.Script, check bool) (*sim.World, error) {
	r, err := script.Start(scenario.Main, nil)
	if err != nil {
		return nil, err
	}
	options := r.Recording().Options()
	answers := check && script.Cluster.Protocol.Answer != nil // an answer reads the run's past
	options.Check, options.Explain, options.Watch, options.NoTrace = check, answers, answers, !answers
	return sim.New(script.Cluster.Protocol, options)
}

// act applies the original's actions, and reports whether it has got through them within the budget of events.
func (v *variation) act(budget *int) bool {
	for o := v.original; v.next < len(o.Actions); {
		for v.world.StepTo(o.Actions[v.next].At) {
			if *budget -= v.meter.Event(v.world); *budget <= 0 {
				return false
			}
		}
		if o.seed != 0 && v.next == o.reseeded {
			_ = v.world.Apply(sim.Reseed{Seed: o.seed}) // refused only once the run has ended
		}
		actions := []sim.Action{o.Actions[v.next].Action}
		i := slices.IndexFunc(o.Marks, func(m scenario.Mark) bool {
			return m.First == v.next && m.Count > 0 && scenario.FindIncident(v.world.Protocol(), m.Incident) != nil
		})
		if i < 0 {
			v.apply(slices.DeleteFunc(actions, v.overrides))
			v.next++
			continue
		}
		before := v.world.Count()
		v.incident(o.Marks[i])
		*budget -= int(v.world.Count() - before) // it may have waited for its phase
		v.next += o.Marks[i].Count
	}
	return true
}

// overrides reports whether an action would undo one of the new settings, and must not.
func (v *variation) overrides(a sim.Action) bool {
	return v.original.Overridden && slices.ContainsFunc(v.settings, func(w engine.Word) bool {
		return strings.HasPrefix(sim.Line(a), "set "+w.Key+"=")
	})
}

// incident resolves an incident again, on the varied cluster.
func (v *variation) incident(m scenario.Mark) {
	in := scenario.FindIncident(v.world.Protocol(), m.Incident)
	sandbox.Await(v.world, in)
	actions, chapter, err := v.script.ResolveIncident(v.world, in)
	if err != nil {
		v.drop(m.At, m.Chapter.String(), err.Error())
		v.skipped = true
		return
	}
	if v.world.Now() > m.At.At && v.take.Until >= 0 { // it has waited for its phase
		v.take.Until = max(v.take.Until, v.world.Now()+engine.Time(sandbox.Settle(v.world.Protocol())))
	}
	mark := scenario.Mark{Chapter: chapter, At: v.world.Position(), First: len(v.take.Actions)}
	v.apply(actions)
	if mark.Count = len(v.take.Actions) - mark.First; mark.Count > 0 {
		v.take.Marks = append(v.take.Marks, mark)
	}
}

func (v *variation) apply(actions []sim.Action) {
	for _, a := range actions {
		at := v.world.Position()
		if err := v.world.Apply(a); err != nil {
			v.drop(v.original.Actions[v.next].At, sim.Line(a), err.Error())
			continue
		}
		v.take.Actions, v.from = append(v.take.Actions, sim.Placed{At: at, Action: a}), append(v.from, v.next)
		if p, ok := a.(sim.Partition); ok {
			v.checkSides(at, p)
		}
	}
}

// checkSides reports the nodes that the new settings add and that a partition therefore leaves out.
func (v *variation) checkSides(at sim.Position, p sim.Partition) {
	var added []string
	for _, id := range v.added() {
		if !slices.ContainsFunc(p.Groups, func(g []engine.NodeID) bool { return slices.Contains(g, id) }) {
			added = append(added, id.String())
		}
	}
	if len(added) > 0 {
		verb := "is"
		if len(added) > 1 {
			verb = "are"
		}
		v.drop(at, sim.Line(p), say.Sprintf("the line is kept, but %s %s on neither side and can reach both", phrase.List(added, "and"), verb))
	}
}

// added returns the nodes that the new settings add.
func (v *variation) added() (ids []engine.NodeID) {
	for i, id := range v.world.Global().IDs {
		before, after := initialCount(&v.original.Script.Cluster, id.Letter()), initialCount(&v.script.Cluster, id.Letter())
		if v.world.NodeAt(i).Flags&sim.FlagRemoved == 0 && before < id.Index() && id.Index() <= after {
			ids = append(ids, id)
		}
	}
	return ids
}

// initialCount returns how many nodes with a letter a cluster starts with.
func initialCount(c *scenario.Cluster, letter byte) int {
	n, given := c.Options.Counts[letter]
	for _, r := range c.Protocol.Roles {
		if !given && r.Letter == letter {
			n += r.Default
		}
	}
	return n
}

func (v *variation) drop(at sim.Position, line, why string) {
	v.dropped = append(v.dropped, Dropped{"at " + at.String() + " " + line, why, v.next})
}

// run simulates up to a time, and reports whether it has got there within the budget.
func (v *variation) run(until engine.Time, budget *int) bool {
	for v.world.Next(until) {
		if *budget -= v.meter.Event(v.world); *budget <= 0 {
			return false
		}
	}
	return true
}

// finish simulates to the end. A run without load goes on until its operations have returned, and a system until its audit has, if they
// do within responseWait.
func (v *variation) finish(budget *int) bool {
	w := v.world
	if v.take.Until < 0 {
		return true
	}
	if !v.run(v.take.Until, budget) {
		return false
	}
	limit := max(v.take.Until, v.original.End+engine.Time(responseWait))
	for open := v.open(); open > 0 && w.Next(limit); {
		if still := v.open(); still < open {
			open, v.take.Until = still, w.Now()
		}
		if *budget -= v.meter.Event(v.world); *budget <= 0 {
			return false
		}
	}
	return true
}

// openMax bounds the operations that finish waits for.
const openMax = 64

// open counts the open operations that finish waits for.
func (v *variation) open() (n int) {
	ops := v.world.Ops()
	if v.loaded {
		for i := len(ops) - 1; i >= 0 && v.world.Protocol().System != nil; i-- {
			if ops[i].Open() && engine.KindOf(ops[i].In) == "Audit" {
				return 1
			}
		}
		return 0
	}
	for i := range ops[:min(len(ops), openMax)] {
		if ops[i].Open() {
			n++
		}
	}
	return n
}
