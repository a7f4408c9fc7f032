package bridge

import (
	"errors"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

var errNoChallenge = errors.New("judge: this session has no challenge")

// Challenge begins the session anew: at the moment at which a challenge begins, under its rules.
func (s *session) Challenge(r *schema.Request) (*schema.Run, error) {
	rules, err := challenge.Parse(s.script.Cluster.Protocol, r.Body)
	if err != nil {
		return nil, err
	}
	c, err := challenge.New(s.script, rules)
	if err != nil {
		return nil, err
	}
	if err := s.undertake(c); err != nil {
		return nil, err
	}
	return s.run(c.First()), nil
}

// undertake makes the session one that tries a challenge. A check that is in progress goes on, since it has its own run.
func (s *session) undertake(c *challenge.Challenge) error {
	rec, err := c.Record()
	if err != nil {
		return err
	}
	b := &branch{name: scenario.Main, rec: rec, until: rec.Head().Now()}
	*s = session{script: c.Start, branches: []*branch{b}, next: len(c.Start.Branches), challenge: c, trial: s.trial, tried: s.tried}
	s.show(b)
	s.watch()
	return nil
}

// step computes one event more of the branch shown.
func (s *session) step(until engine.Time) bool {
	ok := s.shown.step(until)
	s.watch()
	return ok
}

// watch notes the first event of the branch shown at which the goals of the challenge are reached, and the first at which
// they are all true.
func (s *session) watch() {
	c, b, w := s.challenge, s.shown, s.rec.Head()
	if c == nil {
		return
	}
	if b.achieved == 0 && !c.Rules.Judge && w.Now() <= c.Until() && c.Holds(w) {
		b.achieved = w.Count()
	}
	if b.reached == 0 && s.counts(w) && s.remaining(w).Reached(w) {
		b.reached = w.Count()
	}
}

// remaining is the challenge as it applies to a world of the branch shown.
func (s *session) remaining(w *sim.World) *challenge.Challenge {
	if at := s.shown.achieved; at > 0 && at <= w.Count() {
		return s.challenge.Achieved()
	}
	return s.challenge
}

// counts tells whether the event at which a run stands is one of the challenge's time, or the first one after it, at which it is over.
func (s *session) counts(w *sim.World) bool {
	until := s.challenge.Until()
	return w.Now() <= until || s.challenge.DecidedAtDeadline() && w.Trace().Event(w.Count()-1).At <= until
}

// allows refuses what the rules forbid at t, in a world that stands at the last event by then, or further on.
func (s *session) allows(w *sim.World, t engine.Time, a sim.Action) error {
	c := s.challenge
	switch {
	case c == nil:
		return nil
	case w.Count() < c.First():
		return say.Errorf("the challenge begins at %v; earlier events cannot be changed", c.From())
	case t > c.Until():
		return say.Errorf("time ran out at %v; rewind to act earlier", c.Until())
	}
	return c.Rules.Allow(w, s.own(w), a)
}

// own are the reader's actions so far.
func (s *session) own(w *sim.World) []sim.Placed {
	return s.challenge.Own(s.rec.Actions()[:w.Actions()])
}

// onward brings a world that stands at the last event of the start to where the challenge begins.
func (s *session) onward(w *sim.World, to func(sim.Position) bool) {
	if c := s.challenge; c != nil && w.Count() == c.First() {
		for to(c.From()) {
		}
	}
}

// standing tells what is left in a world, and how the goals stand there.
func (s *session) standing(w *sim.World) *schema.Challenge {
	c := s.challenge
	if c == nil {
		return nil
	}
	own := s.own(w)
	out := &schema.Challenge{From: c.First(), Until: c.Until(), Locked: convert.IDs(c.Rules.Lock), Did: len(own),
		Actions: convert.UnlessNegative(c.Rules.ActionsLeft(own))}
	for _, l := range c.Rules.Left(own) {
		out.Left = append(out.Left, schema.ActionBudget{Verb: l.Verb, Left: l.Left, Of: l.Of})
	}
	for _, with := range c.Rules.With {
		for _, f := range with.Fields {
			out.With = append(out.With, schema.RequiredValue{Command: with.Command, Name: f.Name, Value: f.Value})
		}
	}
	for _, g := range s.remaining(w).Stands(w) {
		out.Goals = append(out.Goals, schema.GoalState{Line: g.Line, Text: g.Text, OK: g.OK, Got: g.Got, Near: g.Near, Met: g.Met})
	}
	if at := s.shown.reached; at <= w.Count() {
		out.Reached = at
	}
	return out
}

func (s *session) Judge(r *schema.Request) (*schema.Judgement, error) {
	var err error
	switch {
	case len(r.Args) == 0 || strings.HasPrefix(r.Args[0], "events="):
	case r.Args[0] == "tried":
		err = s.judgeTried(r.Body)
	case r.Args[0] == "attempt":
		err = s.judgeAttempt(r.Body)
	default:
		err = s.judgeChallenge(r.Args, slices.Contains(r.Args, "own"))
	}
	if err != nil {
		return nil, err
	}
	return s.goOnJudging(s.budget)
}

// judgeChallenge lets a fresh world judge what was done up to event k in the branch shown.
// Where own is asked for, seeds that the reader has not seen are left to others, and what they need is told.
func (s *session) judgeChallenge(args []string, own bool) error {
	k, err := eventOf(args, 0)
	if err != nil {
		return err
	}
	c := s.challenge
	if c == nil {
		return errNoChallenge
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return err
	}
	own = own && c.Start.Cluster.Protocol.System == nil // the module that tries seeds in parallel has no systems
	last := c.Rules.Seeds
	if own {
		last = 0
	}
	if s.trial, err = c.JudgeSeeds(s.own(w), 0, last); err != nil {
		return err
	}
	if s.tried = ""; own && c.Rules.Seeds > 0 {
		s.tried = c.Tried(s.own(w))
	}
	return nil
}

// judgeTried lets a fresh world judge an attempt that was not made in this session, from a start of the same protocol.
func (s *session) judgeTried(text string) error {
	c, acts, err := challenge.ParseTried(text, func(name string) *engine.Protocol {
		if p := s.script.Cluster.Protocol; p.Name == name {
			return p
		}
		return nil
	})
	if err != nil {
		return err
	}
	if s.trial, err = c.Judge(acts); err != nil {
		return err
	}
	s.tried = ""
	return nil
}

// judgeAttempt checks an attempt, given as text, at the session's challenge.
func (s *session) judgeAttempt(text string) (err error) {
	if s.challenge == nil {
		return errNoChallenge
	}
	if s.trial, err = s.challenge.JudgeAttempt(text); err != nil {
		return err
	}
	s.tried = ""
	return nil
}

// goOnJudging goes on with the trial at hand.
func (s *session) goOnJudging(budget int) (*schema.Judgement, error) {
	if s.trial == nil {
		return nil, errors.New("judge: no check is in progress; give the last event to check")
	}
	over := s.trial.Step(budget)
	v := s.trial.Verdict()
	j := &schema.Judgement{More: !over, Passed: v.Passed}
	if over {
		j.JudgedAttempt = &schema.JudgedAttempt{Actions: s.trial.Actions(), Scenario: s.trial.Run(), Verdict: convert.Verdict(&v)}
		s.trial = nil
		if s.tried != "" && v.Reached {
			j.Seeds, j.Tried = s.challenge.Rules.Seeds, s.tried
		}
	}
	return j, nil
}
