package bridge

import (
	"errors"

	"quorumlab/protocols/analysis/causality"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/effort"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/explain/story"
	"quorumlab/wasm/internal/schema"
)

const (
	toldMax     = 4_000 // events in one answer
	beforeMin   = 500   // events before the moment to be shown that a page is told in any case, since it draws that moment with them
	branchesMax = scenario.BranchMax
	eventsMax   = 1_000_000          // that a text may ask for
	memoryMax   = 1 << 30            // bytes, likewise
	scanMax     = 60 * engine.Second // how far `until` looks, in virtual time
)

// A session is one figure: a script, and its branches as far as they have been computed. It implements [schema.SessionRequests].
type session struct {
	script   *scenario.Script
	branches []*branch
	rec      *sim.Recording // of the branch shown
	shown    *branch
	next     int                       // the script's next branch to be started
	told     int                       // the last event of the branch shown that the page was told of
	past     int                       // the last of those that were left out; 0 for none
	statuses map[int32]status          // what it was told that nodes are, where messages come in masses
	before   map[int32]status          // the same before the last stretch that it was told of in sums
	bulkOf   func(*session) summarizer // nil: the page is told of each event
	known    engine.Time               // up to when the page was told what happens
	since    engine.Time               // from when on this answer is to tell
	budget   int                       // the events that this request may compute
	text     string                    // what the page was last told
	verdict  verdict
	order    *causality.Order // of the branch shown, as far as somebody has asked; nil after whatever changes the past

	challenge *challenge.Challenge // nil for none
	trial     *challenge.Trial     // that is under way
	tried     string               // what others need who judge it on more seeds; "" where nobody does
	shows     *roomlog.Entry       // of an attempt at a room's challenge: the branch entry that shows it, but for its acts

	mirror *mirror // nil where the page drives the run

	sandbox      bool     // the script is the protocol's sandbox, or the page has said that this is a sandbox run
	sandboxLines []string // the actions of the protocol's sandbox
}

// A branch is one run. runner carries out the script's lines; once a person has acted it is nil, and the text is what was
// done instead.
type branch struct {
	n        int // of a mirror: the room's number
	name, of string
	fork     sim.EventID
	at       sim.Position
	rec      *sim.Recording
	run      *roomlog.Run // of a mirror, as is rec; nil until it is looked at
	runner   *scenario.Runner
	outcomes []scenario.Outcome
	until    engine.Time // where the script's lines had led
	reached  sim.EventID // the first event at which the goals of the challenge hold
	achieved sim.EventID // the first event at which they were all true, even if the deadline decides

	marks      []scenario.Mark // its chapter lines
	milestones []scenario.Milestone
	teller     story.Teller
	pending    storyEnd // of the story that was told last, if its outcome lacked the causes
	fix        fixSearch
}

func bounds() scenario.Bounds { return scenario.Bounds{Events: eventsMax, Bytes: memoryMax} }

func newSession(text string, lookup func(string) *engine.Protocol) (*session, error) {
	script, err := scenario.Parse(text, lookup)
	if err != nil {
		return nil, err
	}
	if err := bounds().Check(script); err != nil {
		return nil, err
	}
	s := &session{script: script, sandbox: sandbox.Matches(script), sandboxLines: sandboxLines(script.Cluster.Protocol)}
	if err := s.startNext(); err != nil {
		return nil, err
	}
	s.show(s.branches[0])
	return s, nil
}

// startNext begins the script's next branch.
func (s *session) startNext() error {
	b := &s.script.Branches[s.next]
	var parent *scenario.Runner
	if b.Of != "" {
		if p := s.find(b.Of); p != nil {
			parent = p.runner
		}
		if parent == nil { // its parent was driven by hand meanwhile, or pruned: it has no place to fork from
			s.next++
			return nil
		}
	}
	r, err := s.script.Start(b.Name, parent)
	if err != nil {
		return err
	}
	s.branches = append(s.branches, &branch{name: b.Name, of: b.Of, rec: r.Recording(), runner: r})
	s.next++
	return nil
}

func (s *session) find(name string) *branch {
	for _, b := range s.branches {
		if b.name == name {
			return b
		}
	}
	return nil
}

func (s *session) show(b *branch) {
	s.shown, s.rec, s.told, s.statuses, s.past, s.known, s.verdict, s.order = b, b.rec, 0, nil, 0, 0, verdict{}, nil
	if s.mirror != nil {
		s.mirror.told = 0
	}
}

func (s *session) More(*schema.Request) (*schema.Run, error) { return s.goOn(s.budget) }

func (s *session) Extend(r *schema.Request) (*schema.Run, error) {
	t, err := numberOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	s.extend(engine.Time(t), s.budget)
	return s.run(0), nil
}

// goOn carries out more of the script, all its branches one after the other, and tells what is new.
func (s *session) goOn(budget int) (*schema.Run, error) {
	if s.mirror != nil {
		s.shown.catchUp(budget)
		return s.run(0), nil
	}
	for budget > 0 {
		last := s.branches[len(s.branches)-1]
		if r := last.runner; r != nil && !r.Done() {
			was, meter := r.Recording().Head().Count(), effort.From(r.Recording().Head())
			if _, err := r.Step(budget); err != nil {
				return nil, err
			}
			budget -= int(r.Recording().Head().Count()-was) + meter.Extra(r.Recording().Head())
			if err := r.Within(s.others(last)); err != nil {
				return nil, err
			}
			last.outcomes, last.marks, last.milestones = r.Outcomes(), r.Marks(), r.Milestones()
			if !r.Done() {
				break
			}
			last.outcomes = withPointless(last.outcomes, r)
			last.fork, last.until = r.Begin(), last.rec.Head().Now()
			last.at = last.rec.PositionOf(last.fork)
		}
		if s.next == len(s.script.Branches) {
			break
		}
		if err := s.startNext(); err != nil {
			return nil, err
		}
	}
	return s.run(0), nil
}

// others is how many events the branches but one have.
func (s *session) others(one *branch) (events int) {
	for _, b := range s.branches {
		if b != one {
			events += int(b.rec.Head().Count())
		}
	}
	return events
}

// pending tells whether the script has lines left.
func (s *session) pending() bool {
	if s.mirror != nil {
		_, ok := s.shown.run.Pending()
		return ok
	}
	r := s.branches[len(s.branches)-1].runner
	return s.next < len(s.script.Branches) || r != nil && !r.Done()
}

func (s *session) extend(t engine.Time, budget int) {
	if s.mirror == nil && s.scripted() {
		return // the script itself goes on first
	}
	for meter := effort.From(s.rec.Head()); budget > 0; budget -= meter.Event(s.rec.Head()) {
		if !s.step(t) {
			s.rec.Reach(t)
			s.watch()
			return
		}
	}
}

// Act does what a person does after event k, when it is t: where t is before that event, at once. What came later in this
// branch is forgotten.
func (s *session) Act(r *schema.Request) (*schema.Run, error) {
	k, err := eventOf(r.Args, 0)
	t := engine.Time(-1)
	if len(r.Args) > 1 {
		k, t, err = momentOf(r.Args)
	}
	if err != nil {
		return nil, err
	}
	words, err := engine.Words(r.Body)
	if err != nil {
		return nil, err
	}
	a, err := s.script.ParseAction(words)
	if err != nil {
		return nil, err
	}
	if err := bounds().CheckAction(a); err != nil {
		return nil, err
	}
	if _, err := s.perform(s.afterSetup(k), t, []sim.Action{a}); err != nil {
		return nil, err
	}
	return s.run(s.rec.Head().Count()), nil
}

// perform applies actions after event k, at t: all of them, or none if one is refused. It returns their place in the run.
func (s *session) perform(k sim.EventID, t engine.Time, actions []sim.Action) (m scenario.Mark, err error) {
	if err := s.try(k, t, actions); err != nil {
		return m, err
	}
	if err := s.drive(k); err != nil {
		return m, err
	}
	if t > s.rec.Head().Now() {
		// Some things that happen are no events: a message comes to a paused node, and waits. An event is not leapt over.
		if s.rec.Next(t - 1) {
			if err := s.drive(k); err != nil {
				return m, err
			}
		}
		s.rec.Reach(t)
	}
	head := s.rec.Head()
	s.shown.truncate(s.shown)
	keep := head.Count()
	m = scenario.Mark{At: head.Position(), First: head.Actions(), Event: keep + 1}
	for _, a := range actions {
		if m.Count > 0 && head.Ending() != nil { // an earlier one has violated an invariant
			break
		}
		if err := s.rec.Act(a); err != nil {
			return m, err
		}
		m.Count++
		s.watch()
	}
	s.retract(int(keep))
	return m, nil
}

// try does actions after event k, at t, on a copy: one that is refused leaves all as it was.
func (s *session) try(k sim.EventID, t engine.Time, actions []sim.Action) error {
	w, err := s.rec.Seek(k)
	if err != nil {
		return err
	}
	c := w.Checkpoint()
	if c == nil {
		if c, err = s.rec.Replay(k); err != nil {
			return err
		}
	}
	s.onward(c, c.StepTo)
	return s.tryIn(c, max(t, s.rec.PositionOf(k).At), actions)
}

// tryIn does actions in a copy of a world, at t, until one is refused.
func (s *session) tryIn(c *sim.World, t engine.Time, actions []sim.Action) error {
	if len(actions) == 1 { // an incident's repairs may include one that isn't needed
		if err := c.Pointless(actions[0]); err != nil {
			return err
		}
	}
	for i, a := range actions {
		if i > 0 && c.Ending() != nil {
			break
		}
		if err := s.allows(c, t, a); err != nil {
			return err
		}
		if err := c.Apply(a); err != nil {
			return err
		}
	}
	return nil
}

// drive makes event k the end of the branch shown, which from now on is what a person has done.
func (s *session) drive(k sim.EventID) error {
	b := s.shown
	s.order = nil
	if b.runner != nil {
		b.until = max(b.until, b.rec.Head().Now())
		b.runner, b.outcomes = nil, nil
	}
	if err := b.rec.Rewind(k); err != nil {
		return err
	}
	s.onward(b.rec.Head(), b.rec.StepTo)
	s.verdict = verdict{}
	if b.reached > k {
		b.reached = 0
	}
	if b.achieved >= k { // a goal about a duration may have become true only after event k, as time passed
		b.achieved = 0
		s.watch()
	}
	if b.of != "" && k < b.fork { // it leaves its parent earlier now
		b.fork, b.at = b.rec.Head().Count(), b.rec.Head().Position()
	}
	return nil
}

// Until looks for the next event after k that reaches a goal anew, in what has been computed, then beyond.
func (s *session) Until(r *schema.Request) (*schema.Run, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	goal, err := s.goal(r.Body)
	if err != nil {
		return nil, err
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	was := goal(w)
	found := func(w *sim.World) bool {
		now := goal(w)
		anew := now != 0 && now != was
		was = now
		return anew
	}
	at, ok, err := s.rec.Scan(k, found)
	if err != nil {
		return nil, err
	}
	if !ok && !s.pending() {
		limit := s.rec.Head().Now() + engine.Time(scanMax)
		start, meter := s.rec.Head().Now(), effort.From(s.rec.Head())
		for n := 0; n < s.budget && !ok && s.step(limit); n++ {
			ok = found(s.rec.Head())
			if s.rec.Head().Now() > start { // the page gives up if a request does not advance the time
				n += meter.Extra(s.rec.Head())
			}
		}
		if !ok && s.rec.Head().Ending() != nil {
			ok = found(s.rec.Head())
		}
		at = s.rec.Head().Count()
	}
	run := s.run(at)
	run.Found = &ok
	return run, nil
}

// goal is a goal as a number: 0 when it is not reached.
func (s *session) goal(body string) (func(*sim.World) int64, error) {
	words, err := engine.Words(body)
	if err != nil {
		return nil, err
	}
	if len(words) == 1 && words[0].Value == "violated" {
		return func(w *sim.World) int64 {
			if e := w.Ending(); e != nil && e.Reason == sim.Violation {
				return 1
			}
			return 0
		}, nil
	}
	g, err := sim.ParseGoal(s.script.Cluster.Protocol, words)
	if err != nil {
		return nil, err
	}
	return g.Value, nil
}

func (s *session) Branch(r *schema.Request) (*schema.Run, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	if len(r.Args) < 2 {
		return nil, errors.New("branch: expected an event and a name")
	}
	name := r.Args[1]
	switch {
	case !scenario.IsBranchName(name):
		return nil, say.Errorf("branch: expected a name of up to 40 lowercase letters, digits and hyphens, not %s", engine.Quote(name))
	case s.find(name) != nil:
		return nil, say.Errorf("branch: %s already exists; choose another name", name)
	case len(s.branches) >= branchesMax:
		return nil, say.Errorf("branch: too many branches (limit %d)", branchesMax)
	case s.pending():
		return nil, errors.New("branch: the scenario is still running; wait for it to finish")
	}
	rec, err := s.rec.Fork(s.afterSetup(k))
	if err != nil {
		return nil, err
	}
	s.onward(rec.Head(), rec.StepTo)
	b := &branch{name: name, of: s.shown.name, fork: rec.Head().Count(), at: rec.Head().Position(), rec: rec, until: rec.Head().Now()}
	b.truncate(s.shown)
	if s.shown.reached <= b.fork {
		b.reached = s.shown.reached
	}
	if s.shown.achieved < b.fork {
		b.achieved = s.shown.achieved
	}
	s.branches = append(s.branches, b)
	s.show(b)
	s.watch()
	return s.run(b.fork), nil
}

// branchOf returns the branch that a request's first argument names.
func (s *session) branchOf(r *schema.Request) (*branch, error) {
	if len(r.Args) == 0 || s.find(r.Args[0]) == nil {
		return nil, say.Errorf("%s: expected the name of a branch", r.Verb)
	}
	return s.find(r.Args[0]), nil
}

func (s *session) Switch(r *schema.Request) (*schema.Run, error) {
	b, err := s.branchOf(r)
	if err != nil {
		return nil, err
	}
	if err := s.turn(b); err != nil {
		return nil, err
	}
	return s.run(0), nil
}

// Prune ends a branch and those that fork from it.
func (s *session) Prune(r *schema.Request) (*schema.Run, error) {
	b, err := s.branchOf(r)
	if err != nil {
		return nil, err
	}
	if b == s.branches[0] {
		return nil, say.Errorf("prune: %s is the root branch and cannot be deleted", b.name)
	}
	gone := map[string]bool{b.name: true}
	var kept []*branch
	for _, x := range s.branches {
		if gone[x.of] {
			gone[x.name] = true
		}
		if !gone[x.name] {
			kept = append(kept, x)
		}
	}
	s.branches = kept
	if gone[s.shown.name] {
		s.show(s.branches[0])
	}
	return s.run(0), nil
}

// print is the session as text: the script itself, or, once a person has acted, what was done in its branches.
func (s *session) print() string {
	driven := len(s.branches) > len(s.script.Branches)
	for _, b := range s.branches {
		driven = driven || b.runner == nil
	}
	if !driven {
		plain := *s.script
		plain.Golden, plain.HasGolden = "", false
		return plain.String()
	}
	takes := make([]scenario.Take, 0, len(s.branches))
	for _, b := range s.branches {
		takes = append(takes, b.take())
	}
	return s.script.Recorded(takes).String()
}
