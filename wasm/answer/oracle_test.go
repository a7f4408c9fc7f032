package answer_test

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/clicktest"
	"quorumlab/wasm/internal/explain/story"
)

// An oracle judges the end card of a visit. It knows nothing of how the page finds verdicts, causes and fixes: it replays the visit
// without some of the clicks, uses the cluster as its clients do, and tries a fix at moments and with seeds of its own.
type oracle struct {
	t           *testing.T
	moves       []clicktest.Move
	script      *scenario.Script
	run         *sim.Recording
	end, settle engine.Time
	exact       bool // the faults are few and basic, so it plays every subset and tolerates fewer failed requests

	faults, loads moveSet // all moves but the repairs, and those of them that only add a load of clients' requests
	replays       map[variant]*replayed
}

// A moveSet has a bit for each move.
type moveSet uint64

func (s moveSet) has(i int) bool        { return s>>i&1 != 0 }
func (s moveSet) without(i int) moveSet { return s &^ (1 << i) }

func newOracle(t *testing.T, v *clicktest.Visit, script *scenario.Script, run *sim.Recording, end engine.Time) *oracle {
	o := &oracle{t: t, moves: v.Moves, script: script, run: run, end: end, settle: engine.Time(v.Protocol.Sandbox.Settle), replays: map[variant]*replayed{}}
	if e := run.Head().Ending(); e != nil { // other replays may need longer to get there
		o.end = run.PositionOf(e.Event).At + o.settle
	}
	o.faults = o.movesThat(func(m clicktest.Move) bool { return !m.Repair })
	for _, a := range run.Actions() {
		load, isLoad := a.Action.(sim.Load)
		_, controls := load.Event.(engine.Control)
		if i := o.moveAt(a.At.At); i >= 0 && o.moves[i].Verb() == "load" && isLoad && !controls {
			o.loads |= 1 << i
		}
	}
	return o
}

func (o *oracle) movesThat(holds func(clicktest.Move) bool) (s moveSet) {
	for i, m := range o.moves {
		if holds(m) {
			s |= 1 << i
		}
	}
	return s
}

// moveAt returns the index of the move at a time, or -1.
func (o *oracle) moveAt(at engine.Time) int {
	return slices.IndexFunc(o.moves, func(m clicktest.Move) bool { return m.At == at })
}

// A flawKind is a way in which a card is wrong, or falls short.
type flawKind string

const (
	falseGreen    flawKind = "false green"
	falseAlarm    flawKind = "false alarm"
	causeOmitted  flawKind = "cause omitted"
	causeNeedless flawKind = "needless cause"
	causeOld      flawKind = "old fault blamed"
	wrongDuration flawKind = "wrong duration"
	falseFix      flawKind = "false fix"

	// These don't make a card wrong.
	abstention  flawKind = "no cause found"
	lookAlike   flawKind = "older look-alike"
	unprovenFix flawKind = "unproven fix"
	missedFix   flawKind = "missed fix"
)

var (
	wrongKinds = []flawKind{falseGreen, falseAlarm, causeOmitted, causeNeedless, causeOld, wrongDuration, falseFix}
	shortKinds = []flawKind{abstention, lookAlike, unprovenFix, missedFix}
)

type flaw struct {
	kind   flawKind
	detail string
}

func (f flaw) wrong() bool    { return slices.Contains(wrongKinds, f.kind) }
func (f flaw) String() string { return string(f.kind) + ": " + f.detail }

func flawed(kind flawKind, format string, args ...any) []flaw {
	return []flaw{{kind, fmt.Sprintf(format, args...)}}
}

// flawsOf judges a card and the settings that it offers as a fix, if any.
func (o *oracle) flawsOf(card *outcome, fix string) []flaw {
	return slices.Concat(o.judgeService(card), o.judgeCauses(card), o.judgeDurations(card), o.judgeFix(card, fix))
}

// A variant is a way to replay a visit. Every variant has all the repairs.
type variant struct {
	kept     moveSet
	settings string // changes to the cluster line
	shift    int    // unless 0, the run gets another seed at the first click, and with most values the clicks come later
}

// replayed is how a variant ends.
type replayed struct {
	answer  *engine.Answer
	shown   string // the verdict and label of its card
	harm    harmCounts
	lapse   string   // the first violated invariant that the settings don't guarantee
	waived  []string // all invariants that they don't guarantee
	ops     []sim.Op
	acked   int
	longest engine.Time // that an operation has taken or waited

	variant variant
	end     engine.Time
	world   *sim.World // at the end, until ahead runs it on
	future  *future
}

// harmCounts has the number of lost, duplicated and stale operations, and then 1 if an invariant is violated.
type harmCounts [4]int

// worst returns the index of the first kind that there is, or -1.
func (h harmCounts) worst() int { return slices.IndexFunc(h[:], func(n int) bool { return n > 0 }) }

// own returns the reader's run.
func (o *oracle) own() *replayed { return o.with(o.faults) }

// with returns the run with only some faults.
func (o *oracle) with(kept moveSet) *replayed { return o.replay(variant{kept: kept}) }

// replay returns nil if the variant's settings are invalid.
func (o *oracle) replay(v variant) *replayed {
	if r, ok := o.replays[v]; ok {
		return r
	}
	w, err := o.newWorld(v.settings)
	if err != nil {
		return nil
	}
	delay := engine.Time(0)
	if v.shift%4 != 0 {
		delay = o.settle * engine.Time(v.shift) / 37
	}
	reseed, actions := v.shift > 0, o.run.Actions()
	for k, a := range actions {
		i, at, next := o.moveAt(a.At.At), a.At, o.end
		if i >= 0 {
			at.At += delay
		}
		if k+1 < len(actions) {
			next = actions[k+1].At.At
		}
		w.RunTo(at)
		if i >= 0 && reseed {
			_, reseed = w.Apply(sim.Reseed{Seed: 100 + v.shift}), false
		}
		if i < 0 || !o.faults.has(i) || v.kept.has(i) {
			_ = w.Apply(o.retarget(w, a, next+delay-1)) // without an earlier action, it may not apply
		}
	}
	r := examine(w, o.end+delay)
	r.variant, o.replays[v] = v, r
	return r
}

func (o *oracle) newWorld(settings string) (*sim.World, error) {
	words, err := engine.Words(settings)
	if err != nil {
		return nil, err
	}
	script, err := o.script.With(words)
	if err != nil {
		return nil, err
	}
	r, err := script.Start(scenario.Main, nil)
	if err != nil {
		return nil, err
	}
	options := r.Recording().Options()
	options.Check, options.Explain, options.Watch, options.NoTrace = true, true, true, false
	return sim.New(script.Cluster.Protocol, options)
}

// retarget returns an action for a replay. A message has another ID there, so an action on one gets the next of the same kind on the
// same link, for which the world may run on up to a time.
func (o *oracle) retarget(w *sim.World, placed sim.Placed, until engine.Time) sim.Action {
	counterpart := func(id sim.MsgID) sim.MsgID {
		then, err := o.run.Seek(o.run.CountTo(sim.Position{At: placed.At.At - 1, Place: 1 << 30}))
		if err != nil {
			o.t.Fatal(err)
		}
		original := then.InFlight()
		i := slices.IndexFunc(original, func(m sim.Message) bool { return m.ID == id })
		if i < 0 { // it was sent at the moment of the click
			return id
		}
		return awaitLike(w, original[i], min(until, w.Now()+o.settle/4))
	}
	switch a := placed.Action.(type) {
	case sim.Drop:
		return sim.Drop{Msg: counterpart(a.Msg)}
	case sim.Deliver:
		return sim.Deliver{Msg: counterpart(a.Msg)}
	case sim.Duplicate:
		return sim.Duplicate{Msg: counterpart(a.Msg)}
	case sim.Delay:
		return sim.Delay{Msg: counterpart(a.Msg), By: a.By}
	}
	return placed.Action
}

// awaitLike returns a message in flight that is like another, or 0 if there is none until a time.
func awaitLike(w *sim.World, want sim.Message, until engine.Time) sim.MsgID {
	for {
		like := slices.DeleteFunc(w.InFlight(), func(m sim.Message) bool {
			return m.From != want.From || m.To != want.To || engine.KindOf(m.Body) != engine.KindOf(want.Body)
		})
		switch {
		case slices.ContainsFunc(like, func(m sim.Message) bool { return m.ID == want.ID }):
			return want.ID
		case len(like) > 0:
			return like[0].ID
		case !w.Next(until):
			return 0
		}
	}
}

func examine(w *sim.World, end engine.Time) *replayed {
	w.Run(end)
	f := story.ExamineEnd(w, end)
	for !f.Check(1000) {
	}
	r := &replayed{answer: f.Answer, shown: f.Verdict().String() + " " + f.Label(), waived: f.Waived, ops: slices.Clone(w.Ops()), end: end, world: w}
	for _, h := range f.Harms {
		r.harm[h.Kind] = len(h.Found)
	}
	if f.Violated() || len(f.Lapses) > 0 {
		r.harm[len(r.harm)-1] = 1
	}
	if len(f.Lapses) > 0 {
		r.lapse = f.Lapses[0].Name
	}
	for _, op := range r.ops {
		if op.Succeeded() {
			r.acked++
		}
		if op.Open() {
			op.ReturnAt = end
		}
		if w.Ending() == nil {
			r.longest = max(r.longest, op.ReturnAt-op.CallAt)
		}
	}
	return r
}
