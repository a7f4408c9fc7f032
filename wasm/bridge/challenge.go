package bridge

import (
	"errors"

	"quorumlab/protocols/challenge"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

var errNoChallenge = errors.New("judge: this session has no challenge")

// setChallenge begins the session anew: at the moment at which a challenge begins, under its rules.
func (s *session) setChallenge(d *doc, body string) error {
	rules, err := challenge.Parse(s.script.Cluster.Protocol, body)
	if err != nil {
		return err
	}
	c, err := challenge.New(s.script, rules)
	if err != nil {
		return err
	}
	if err := s.undertake(c); err != nil {
		return err
	}
	s.run(d, c.First())
	return nil
}

// undertake makes the session one that tries a challenge.
func (s *session) undertake(c *challenge.Challenge) error {
	rec, err := c.Record()
	if err != nil {
		return err
	}
	b := &branch{name: scenario.Main, rec: rec, until: rec.Head().Now()}
	*s = session{script: c.Start, branches: []*branch{b}, next: len(c.Start.Branches), challenge: c}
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
func (s *session) standing(d *doc, w *sim.World) {
	c := s.challenge
	if c == nil {
		return
	}
	own := s.own(w)
	d.key("challenge")
	d.object(func() {
		d.kint("from", int64(c.First()))
		d.kint("until", int64(c.Until()))
		locked := make([]string, len(c.Rules.Lock))
		for i, id := range c.Rules.Lock {
			locked[i] = id.String()
		}
		d.kstrings("locked", locked)
		d.kint("did", int64(len(own)))
		if n := c.Rules.ActionsLeft(own); n >= 0 {
			d.kint("actions", int64(n))
		}
		d.klist("left", func() {
			for _, l := range c.Rules.Left(own) {
				d.object(func() {
					d.kstr("verb", l.Verb)
					d.kint("left", int64(l.Left))
					d.kint("of", int64(l.Of))
				})
			}
		})
		d.klist("with", func() {
			for _, with := range c.Rules.With {
				for _, f := range with.Fields {
					d.object(func() {
						d.kstr("command", with.Command)
						d.kstr("name", f.Name)
						d.kstr("value", f.Value)
					})
				}
			}
		})
		d.klist("goals", func() {
			for _, g := range s.remaining(w).Stands(w) {
				d.object(func() {
					d.kint("line", int64(g.Line))
					d.kstr("text", g.Text)
					d.kbool("ok", g.OK)
					d.kstr("got", g.Got)
					d.kstr("near", g.Near)
					d.kstr("met", g.Met)
				})
			}
		})
		if at := s.shown.reached; at > 0 && at <= w.Count() {
			d.kint("reached", int64(at))
		}
	})
}

// judgeChallenge lets a fresh world judge what was done up to event k in the branch shown; k < 0 goes on with the trial at hand.
// Where own is asked for, seeds that the reader has not seen are left to others, and what they need is told.
func (s *session) judgeChallenge(d *doc, k int64, own bool, budget int) error {
	if k >= 0 {
		c := s.challenge
		if c == nil {
			return errNoChallenge
		}
		w, err := s.rec.Seek(sim.EventID(k))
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
	}
	return s.goOnJudging(d, budget)
}

// judgeTried lets a fresh world judge an attempt that was not made in this session, from a start of the same protocol.
func (s *session) judgeTried(d *doc, text string, budget int) error {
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
	return s.goOnJudging(d, budget)
}

// judgeAttempt checks an attempt, given as text, at the session's challenge.
func (s *session) judgeAttempt(d *doc, text string, budget int) (err error) {
	if s.challenge == nil {
		return errNoChallenge
	}
	if s.trial, err = s.challenge.JudgeAttempt(text); err != nil {
		return err
	}
	s.tried = ""
	return s.goOnJudging(d, budget)
}

// goOnJudging goes on with the trial at hand.
func (s *session) goOnJudging(d *doc, budget int) error {
	if s.trial == nil {
		return errors.New("judge: no check is in progress; give the last event to check")
	}
	over := s.trial.Step(budget)
	v := s.trial.Verdict()
	d.kbool("more", !over)
	d.kint("passed", int64(v.Passed))
	if over {
		d.kstr("actions", s.trial.Actions())
		d.kstr("scenario", s.trial.Run())
		s.trial = nil
		d.key("verdict")
		d.verdict(&v)
		if s.tried != "" && v.Reached {
			d.kint("seeds", int64(s.challenge.Rules.Seeds))
			d.kstr("tried", s.tried)
		}
	}
	return nil
}

func (d *doc) verdict(v *challenge.Verdict) {
	d.object(func() {
		d.kbool("reached", v.Reached)
		d.kint("event", int64(v.Event))
		d.kint("t", int64(v.At))
		d.kint("line", int64(v.Line))
		d.kopt("goal", v.Goal)
		d.kopt("got", v.Got)
		d.kopt("refused", v.Refused)
		d.kint("seed", int64(v.Seed))
		d.kstr("text", v.Text)
		d.kopt("says", v.Says)
	})
}
