package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/effort"
	"quorumlab/wasm/internal/faults"
	"quorumlab/wasm/internal/phrase"
	"quorumlab/wasm/internal/sandbox"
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
	found  *causes // nil while the reruns go on, and if they were given up
	gaveUp bool

	recording *sim.Recording
	actions   []sim.Placed
	original  *Findings
	until     engine.Time

	results map[selection]likeness
	current *replay
	spent   int // events
}

// inquiry returns the inquiry into the outcome at the last event.
func (t *Teller) inquiry() *inquiry {
	if q := t.asked; q != nil && q.original == t.final {
		return q
	}
	p := t.head.Protocol()
	q := &inquiry{recording: t.Recording, actions: t.actions(), original: t.final, until: t.Until, results: map[selection]likeness{}}
	q.run = faults.Of(p, q.actions, t.Marks)
	if t.final.stopped() { // the same violation can come a little later
		q.until = t.timeOf(t.Last) + engine.Time(sandbox.Settle(p))
	}
	switch n := q.run.Count(); {
	case n == 0:
		q.found = &causes{}
	case n > faultsMax || len(q.run.Changes) > changesMax || n*int(t.Last) > rerunEventsMax:
		q.gaveUp = true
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
	limit := q.spent + budget
	found, done := findCauses(selections(q.run), func(kept selection) (likeness, bool) { return q.rerun(kept, limit) })
	switch {
	case q.spent > rerunEventsMax:
		q.gaveUp, q.current = true, nil
	case done:
		q.found = &found
	}
}

// rerun compares the run with one that has only some of its changes. It has no result if that takes the events spent past a limit.
func (q *inquiry) rerun(kept selection, limit int) (l likeness, done bool) {
	if l, ok := q.results[kept]; ok {
		return l, true
	}
	if q.current == nil {
		q.current = q.begin(kept)
	}
	for q.spent < min(limit, rerunEventsMax+1) {
		cost, finished := q.current.advance(q.until)
		q.spent += cost
		if finished {
			q.results[kept], q.current = q.compare(q.current, kept), nil
			return q.results[kept], true
		}
	}
	return likeness{}, false
}

func (q *inquiry) begin(kept selection) *replay {
	p, options := q.recording.Head().Protocol(), q.recording.Options()
	options.NoTrace = p.Answer == nil // only an answer reads the run's past
	options.Explain = options.Explain && p.Answer != nil
	w, err := sim.New(p, options)
	if err != nil {
		panic(err) // the run began with the same options
	}
	r := &replay{world: w, actions: slices.Clone(q.actions)}
	for i := range q.run.Changes {
		for _, action := range q.run.Changes[i].Actions {
			if !kept.has(i) {
				r.actions[action].Action = nil
			}
		}
	}
	q.spent += rerunSetupCost
	return r
}

func (q *inquiry) compare(r *replay, kept selection) (l likeness) {
	l.same = r.findings.gist() == q.original.gist() && !q.tellsEarlierEpisode(r.findings, kept)
	theirs := sentencesOf(r.findings.Answer)
	for _, sentence := range sentencesOf(q.original.Answer) {
		if slices.Contains(theirs, sentence) {
			l.shared++
		}
	}
	if r.findings.concluded() && q.original.concluded() {
		l.punctual = punctualSteps(q.original.Answer, r.findings.Answer)
		l.displaced = q.displaced(r.findings.Answer, kept)
	}
	ops := q.recording.Head().Ops()[:q.original.operations]
	l.unnoticed = len(ops) > 0 && slices.EqualFunc(ops, r.world.OpsSoFar(), func(a, b sim.Op) bool {
		if a.Open() || a.Return > q.original.event {
			return a.CallAt == b.CallAt && b.Open()
		}
		return a.CallAt == b.CallAt && a.ReturnAt == b.ReturnAt && !b.Open() && engine.Print(a.Out) == engine.Print(b.Out)
	})
	return l
}

// punctualSteps counts the steps of an answer that another has at the same times.
func punctualSteps(a, other *engine.Answer) (n int) {
	for _, step := range a.Why {
		same := func(r engine.Reason) bool { return r.Text == step.Text && r.Moment.At == step.Moment.At }
		if step.Text != "" && slices.ContainsFunc(other.Why, same) {
			n++
		}
	}
	return n
}

// displaced reports whether a rerun tells another episode, because it lacks the fault that began the run's own. That fault
// comes before the run's steps, and either no kept fault does, or only the run's first step names its node.
func (q *inquiry) displaced(rerun *engine.Answer, kept selection) bool {
	own := q.original.Answer
	first, _ := episodeOf(own)
	rerunFirst, _ := episodeOf(rerun)
	shift := engine.Duration(max(first-rerunFirst, rerunFirst-first))
	jitter := sandbox.Settle(q.recording.Head().Protocol()) / 5 // even an unrelated fault changes random timeouts
	if rerun.Title == own.Title || shift <= jitter {
		return false
	}
	onlyInRun := func(id string) bool { return namesAt(own, first, id) && !namesAt(rerun, rerunFirst, id) }
	var earlier selection
	for i := range q.run.Changes {
		c := &q.run.Changes[i]
		if c.Repair || c.At > first {
			continue
		}
		if !kept.has(i) && slices.ContainsFunc(phrase.NodesIn(c.Lines[0]), onlyInRun) {
			return true
		}
		earlier |= 1 << i
	}
	return earlier != 0 && earlier&kept == 0
}

// namesAt reports whether an answer has a step at a time that names a node.
func namesAt(a *engine.Answer, at engine.Time, id string) bool {
	return slices.ContainsFunc(a.Why, func(r engine.Reason) bool {
		named := phrase.NodesIn(strings.ReplaceAll(r.Text, "'s", ""))
		return r.Moment.At == at && slices.Contains(named, id)
	})
}

func sentencesOf(a *engine.Answer) []string {
	if a == nil {
		return nil
	}
	sentences := append(strings.Split(a.Detail, ". "), a.Title)
	for _, r := range a.Why {
		if r.Text != "" {
			sentences = append(sentences, r.Text)
		}
	}
	return sentences
}

// tellsEarlierEpisode reports whether a rerun has the run's label only because the same kind of thing happened earlier too, as with
// two failovers. Its steps then end before a fault that it lacks, and the run's own come after them and go on past that fault.
func (q *inquiry) tellsEarlierEpisode(rerun *Findings, kept selection) bool {
	if !rerun.concluded() || !q.original.concluded() || rerun.Answer.Title == q.original.Answer.Title {
		return false
	}
	first, last := episodeOf(q.original.Answer)
	_, rerunLast := episodeOf(rerun.Answer)
	for i := range q.run.Changes {
		c := &q.run.Changes[i]
		if !kept.has(i) && !c.Repair && 0 < rerunLast && rerunLast < min(first, c.At) && c.At <= last {
			return true
		}
	}
	return false
}

// episodeOf returns the times of an answer's first and last steps.
func episodeOf(a *engine.Answer) (first, last engine.Time) {
	first = a.Now
	for _, r := range a.Why {
		if r.Moment.Event > 0 {
			first, last = min(first, r.Moment.At), max(last, r.Moment.At)
		}
	}
	return first, last
}

// A replay is one rerun. It applies the remaining actions exactly as they were recorded, and skips one that no longer applies, such as
// the restart of a node that has not crashed.
type replay struct {
	world    *sim.World
	actions  []sim.Placed // those still to come; one that is left out has no Action
	meter    effort.Meter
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
		return rerunSetupCost + len(w.Ops())/8, r.findings.checker == nil
	}
	return r.meter.Event(w), false
}
