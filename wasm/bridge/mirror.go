package bridge

import (
	"errors"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/effort"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/explain/story"
	"quorumlab/wasm/internal/schema"
)

// runsMax is how many branches of a room a mirror keeps computed: the last that were looked at.
const runsMax = 4

// A mirror is what a session that shows a room's run has beside its branches, which are those that the room has of one scenario.
type mirror struct {
	room   *room
	root   int       // the branch with which the scenario begins
	grown  int       // how many of the room's branches are known
	recent []*branch // those with a run, the last looked at last
	told   int       // deeds of the branch shown that the page knows
}

// join is a session that mirrors a room, at the branch that the room shows, or at another.
func (b *Bridge) join(args []string) (*session, error) {
	r, err := b.room(args, 1)
	if err != nil {
		return nil, err
	}
	if r.Version() == 0 {
		return nil, errors.New("join: the room is not open yet")
	}
	n := r.Branch()
	if asked, err := numberOf(args, 2); err == nil && asked < int64(r.Branches()) {
		n = int(asked)
	}
	script, err := r.Playing(n)
	if err != nil {
		return nil, err
	}
	s := &session{script: script, next: len(script.Branches), mirror: &mirror{room: r, root: r.Root(n)}}
	s.sandbox, s.sandboxLines = s.plays() && sandbox.Matches(script), sandboxLines(script.Cluster.Protocol)
	s.grow()
	return s, s.turn(s.find(r.Name(n)))
}

// grow adds the branches that the room has begun since.
func (s *session) grow() {
	m := s.mirror
	for ; m.grown < m.room.Branches(); m.grown++ {
		if m.room.Root(m.grown) != m.root {
			continue
		}
		of, at := m.room.Fork(m.grown)
		b := &branch{n: m.grown, name: m.room.Name(m.grown), at: at}
		if of >= 0 {
			b.of = m.room.Name(of)
		}
		s.branches = append(s.branches, b)
	}
}

// turn shows a branch, of a mirror too.
func (s *session) turn(b *branch) error {
	if err := s.follow(b); err != nil {
		return err
	}
	s.show(b)
	return nil
}

// follow lets a mirror's branch take in what has been folded; other sessions' branches have all they need.
func (s *session) follow(b *branch) error {
	m := s.mirror
	if m == nil {
		return nil
	}
	for i, had := range m.recent {
		if had == b {
			copy(m.recent[i:], m.recent[i+1:])
			m.recent[len(m.recent)-1] = b
			err := b.run.Sync()
			b.adopt()
			if b == s.shown { // what the page was told of a future that is void
				s.order = nil
				s.retract(int(b.rec.Head().Count()))
				s.known = min(s.known, b.rec.Head().Now())
			}
			return err
		}
	}
	run, err := m.room.Run(b.n)
	if err != nil {
		return err
	}
	b.run, b.rec = run, run.Recording()
	if s.plays() { // a page asks for nothing more of a moment that it has been told of
		b.reach(0, budgetUsual)
	}
	b.adopt()
	if m.recent = append(m.recent, b); len(m.recent) > runsMax {
		if m.recent[0] == s.shown {
			m.recent[0], m.recent[1] = m.recent[1], m.recent[0]
		}
		m.recent[0].run, m.recent[0].rec, m.recent[0].runner, m.recent[0].teller, m.recent[0].fix = nil, nil, nil, story.Teller{}, fixSearch{}
		m.recent[0].pending = storyEnd{}
		m.recent = m.recent[1:]
	}
	return nil
}

// Sync takes in what has been folded since the mirror was last asked.
func (s *session) Sync(*schema.Request) (*schema.Run, error) {
	if err := s.follow(s.shown); err != nil {
		return nil, err
	}
	return s.goOn(s.budget)
}

// catchUp does acts whose turn has come, and what happens before them. The rest of the last one's moment follows: a page asks for
// nothing more of a moment that it has been told of.
func (b *branch) catchUp(budget int) {
	for meter := effort.From(b.rec.Head()); budget > 0; budget -= meter.Event(b.rec.Head()) {
		at, ok := b.run.Pending()
		if !ok {
			return
		}
		b.run.Step(at)
		b.adopt()
		if _, ok := b.run.Pending(); !ok {
			b.reach(at.At, budgetUsual)
		}
	}
}

// deeds tells what has become of the acts up to event k that the page does not know yet.
func (m *mirror) deeds(r *roomlog.Run, k sim.EventID) []schema.ActResult {
	acts := []schema.ActResult{}
	for ; m.told < len(r.Deeds()) && r.Deeds()[m.told].Event <= k; m.told++ {
		a := &r.Deeds()[m.told]
		act := schema.ActResult{N: a.N, By: a.By, Event: a.Event}
		if a.Err != nil {
			act.Refused = a.Err.Error()
		}
		acts = append(acts, act)
	}
	return acts
}

// Goal tells how far the goal is that the room runs for.
func (s *session) Goal(*schema.Request) (*schema.GoalResponse, error) {
	u, ok := s.mirror.room.Until()
	var l roomlog.Look
	if ok {
		goal, err := s.goal(u.Cond)
		if err != nil {
			return nil, err
		}
		if l, ok, err = s.shown.run.Look(goal, s.budget); err != nil {
			return nil, err
		}
	}
	out := &schema.GoalResponse{}
	if ok && l.Found {
		out.Goal = &schema.GoalSearch{Reached: &schema.GoalReached{Of: u.N, Upto: l.Upto, At: convert.At(l.At), Event: l.Event}}
	} else if ok {
		out.Goal = &schema.GoalSearch{Pending: &schema.GoalPending{Of: u.N, Clear: l.Clear, More: l.More}}
	}
	return out, nil
}

// Hash is what simulations of one room compare: equal b, ev and a have equal x.
func (s *session) Hash(r *schema.Request) (*schema.RunHash, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	k = min(k, s.rec.Head().Count())
	last, x, err := s.shown.run.HashAt(k)
	if err != nil {
		return nil, err
	}
	return &schema.RunHash{Branch: s.shown.n, Event: k, Act: last, Hash: convert.Hash(x)}, nil
}

// export is the branch shown as a scenario, up to where it stands in the room; or all branches.
func (s *session) export(all bool) (string, error) {
	write := s.mirror.room.Script
	if all {
		write = s.mirror.room.Session
	}
	script, err := write(s.shown.n)
	if err != nil {
		return "", err
	}
	return script.String(), nil
}

// reach lets a branch go on to a time; it answers whether it has come there.
func (b *branch) reach(t engine.Time, budget int) bool {
	for meter := effort.From(b.rec.Head()); budget > 0; budget -= meter.Event(b.rec.Head()) {
		if !b.step(t) {
			b.rec.Reach(t)
			return true
		}
	}
	return false
}

// step lets the next thing up to a time happen.
func (b *branch) step(until engine.Time) bool {
	if b.run == nil {
		return b.rec.Onward(until)
	}
	more := b.run.Step(sim.Position{At: until, Place: roomlog.All})
	b.adopt()
	return more
}
