package story

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/effort"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/sandbox"
)

const (
	// rerunEventsMax bounds all reruns for one card. It counts events, so that every machine gives up on the same runs.
	rerunEventsMax = 600_000
	rerunSetupCost = 250  // events that take as long as starting or examining a run
	rerunCheckCost = 1000 // events' worth of the linearizability check that a rerun does at a time
)

// An inquiry finds the causes of one outcome, by rerunning its run without some of the faults and repairs.
type inquiry struct {
	run    *faults.Run
	all    causes  // the run's faults and repairs
	found  *causes // nil while the reruns go on, and if they were given up
	gaveUp bool

	recording    *sim.Recording
	names        phrase.Names
	actions      []sim.Placed
	original     *Findings
	begin, until engine.Time // of the episode
	jitter       engine.Time // how far chance can move a step

	results map[trial]likeness
	current *replay
	spent   int // events
}

// A trial is the changes that a rerun keeps, and those of them that are only the episode's background.
type trial struct{ kept, background selection }

// inquiry returns the inquiry into the outcome at the last event.
func (t *Teller) inquiry() *inquiry {
	if q := t.asked; q != nil && q.original == t.final {
		return q
	}
	p := t.head.Protocol()
	settle := engine.Time(sandbox.Settle(p))
	q := &inquiry{recording: t.Recording, names: t.names, actions: t.actions(), original: t.final, begin: episodeBegin(t.final), until: t.Until,
		jitter: settle / jittersPerSettle, results: map[trial]likeness{}}
	q.run = faults.Of(p, q.actions, t.Marks)
	if q.all = selections(q.run); q.all.faults == none {
		q.found = &causes{}
	}
	if t.final.stopped() { // the same violation can come a little later
		q.until = t.timeOf(t.Last) + settle
	}
	t.asked = q
	return q
}

// actions returns the actions up to the last event.
func (t *Teller) actions() []sim.Placed { return t.Recording.Actions()[:t.seek(t.Last).Actions()] }

// changes returns the selected changes, in order.
func (q *inquiry) changes(selected selection) (changes []*faults.Change) {
	for i := range q.run.Changes {
		if selected.has(i) {
			changes = append(changes, &q.run.Changes[i])
		}
	}
	return changes
}

func (q *inquiry) pending() bool { return q.found == nil && !q.gaveUp }

// step continues the reruns for about a budget of events.
func (q *inquiry) step(budget int) {
	found, done := q.search(q.spent + budget)
	switch {
	case q.spent > rerunEventsMax:
		q.gaveUp, q.current = true, nil
	case done:
		q.found = &found
	}
}

// rerun compares the run with one that has only some of its changes. It has no result if that takes the events spent past a limit.
func (q *inquiry) rerun(tried trial, limit int) (l likeness, done bool) {
	if l, ok := q.results[tried]; ok {
		return l, true
	}
	if q.current == nil {
		q.current = q.fork(tried.kept)
	}
	for q.spent < min(limit, rerunEventsMax+1) {
		cost, finished := q.current.advance(q.until)
		q.spent += cost
		if finished {
			q.results[tried], q.current = q.compare(q.current, tried), nil
			return q.results[tried], true
		}
	}
	return likeness{}, false
}

// fork begins a rerun shortly before the first action that it leaves out.
func (q *inquiry) fork(kept selection) *replay {
	actions, first := slices.Clone(q.actions), len(q.actions)-1
	for i := range q.run.Changes {
		for _, action := range q.run.Changes[i].Actions {
			if !kept.has(i) {
				actions[action].Action, first = nil, min(first, action)
			}
		}
	}
	w, err := q.recording.Before(first)
	if err != nil {
		panic(err) // the run began with the same options
	}
	r := &replay{world: w, actions: actions[w.Actions():], meter: effort.From(w)}
	if w.Clonable() {
		r.shared = q.actions[first].At
	}
	q.spent += rerunSetupCost
	return r
}

func (q *inquiry) compare(r *replay, tried trial) (l likeness) {
	ops := q.recording.Head().Ops()[:q.original.operations]
	l.same = r.findings.gist() == q.original.gist()
	if l.same && !q.original.Harmed() { // the label alone doesn't say when the trouble was, or how long it lasted
		l.same = amountParts*q.longestWait(r.findings, r.world.OpsSoFar()) >= (amountParts-1)*q.longestWait(q.original, ops) && !q.isOlder(r.findings)
	}
	if own, theirs := q.original.Answer, r.findings.Answer; l.same && own != nil && theirs != nil && q.original.unserved == nil {
		suspects := q.all.faults.but(tried.background)
		l = retelling{own: own, rerun: theirs, run: q.run, names: q.names, suspects: suspects, kept: suspects.but(suspects.but(tried.kept)),
			jitter: q.jitter}.likeness()
	}
	if q.original.stopped() { // a violated invariant gets its smallest counterexample
		clear(l.missing)
	}
	l.unnoticed = len(ops) > 0 && slices.EqualFunc(ops, r.world.OpsSoFar(), func(a, b sim.Op) bool {
		if a.Open() || a.Return > q.original.event {
			return a.CallAt == b.CallAt && b.Open()
		}
		return a.CallAt == b.CallAt && a.ReturnAt == b.ReturnAt && !b.Open() && engine.Print(a.Out) == engine.Print(b.Out)
	})
	return l
}

// A replay is one rerun. It applies the remaining actions exactly as they were recorded, and skips one that no longer applies, such as
// the restart of a node that has not crashed.
type replay struct {
	world   *sim.World
	actions []sim.Placed // those still to come; one that is left out has no Action
	meter   effort.Meter
	// shared is where it begins to differ from the run. The few events from its checkpoint to there cost nothing, because the
	// checkpoints depend on how far the run has been computed.
	shared   sim.Position
	findings *Findings
}

// advance does the next small piece of work, and returns its cost in events.
func (r *replay) advance(until engine.Time) (cost int, finished bool) {
	w := r.world
	switch {
	case r.findings != nil:
		return rerunCheckCost, r.findings.Check(rerunCheckCost)
	case len(r.actions) > 0 && w.Ending() == nil:
		if next := r.actions[0]; !w.StepTo(next.At) {
			r.actions = r.actions[1:]
			if next.Action != nil {
				_ = w.Apply(next.Action) // a refused action changes nothing
			}
		}
	case !w.Next(until):
		r.findings = ExamineEnd(w, until)
		return rerunSetupCost + len(w.Ops())/8 + r.findings.probed, r.findings.checker == nil
	}
	if cost = r.meter.Event(w); w.Position().Before(r.shared) {
		return 0, false
	}
	return cost, false
}
