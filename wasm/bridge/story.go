package bridge

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/effort"
	"quorumlab/wasm/internal/sandbox"
	"quorumlab/wasm/internal/story"
)

// noEnd is the end of a run that plays on.
const noEnd engine.Time = -1

// story answers the request story.
func (s *session) story(d *doc, args []string, budget int) error {
	upto, err := option(args, "upto=", 0, 1<<31, -1)
	if err != nil {
		return err
	}
	paused, err := option(args, "paused=", 0, 1<<50, -1)
	if err != nil {
		return err
	}
	s.sandbox = s.sandbox || slices.Contains(args, "sandbox")
	src, ready := s.source(), true
	if upto >= 0 {
		w, err := s.rec.Seek(sim.EventID(upto))
		if err != nil {
			return err
		}
		src.Last, src.Until, src.Hidden = w.Count(), s.rec.PositionOf(w.Count()).At, true
		if at := engine.Time(paused); at >= src.Until && s.settledAt(src.Last, at) {
			src.Complete, src.Until = true, at
		}
	} else {
		src, ready = s.wholeSource(&budget)
	}
	told, done := s.shown.teller.Tell(src, max(1, budget))
	d.ktrue("more", !ready || !done)
	d.klist("chapters", func() {
		for i := range told.Chapters {
			d.chapter(&told.Chapters[i])
		}
	})
	d.klist("ticks", func() {
		for _, t := range told.Ticks {
			d.open('{')
			d.kint("t", int64(t.Call))
			d.kint("end", int64(t.Return))
			d.ktrue("failed", t.Failed)
			d.knonzero("lost", int(t.Lost))
			d.close('}')
		}
	})
	if s.challenge != nil && upto < 0 && ready && done {
		d.klist("pauses", func() {
			for _, p := range story.Pauses(s.challenge, s.rec) {
				d.open('{')
				d.kint("t", int64(p.At))
				d.kstr("reason", p.Reason)
				d.close('}')
			}
		})
	}
	if src.Complete {
		d.kint("end", int64(src.Until))
	}
	if o := told.Outcome; o != nil {
		d.key("outcome")
		d.object(func() { d.endCard(o) })
	}
	return nil
}

// settledAt reports whether a sandbox would show its end card by event k and time t: its run has ended, or its last fault has had
// time to show its effects.
func (s *session) settledAt(k sim.EventID, t engine.Time) bool {
	last := engine.Time(0)
	for _, a := range s.rec.Actions() {
		if a.At.At <= t {
			last = a.At.At
		}
	}
	ending := s.rec.Head().Ending()
	return s.isSandbox() && last > 0 && (ending != nil && ending.Event <= k || t >= last+engine.Time(sandbox.Settle(s.script.Cluster.Protocol)))
}

func (d *doc) endCard(o *story.Outcome) {
	d.kstr("kind", o.Kind)
	if o.Kind != "limit" {
		d.kstr("verdict", o.Verdict.String())
	}
	d.kstr("label", o.Label)
	d.kstr("title", o.Title)
	d.kstr("text", o.Text)
	d.knonzero("why", int(o.Why))
	each(d, "steps", o.Steps, func(d *doc, s story.Step) {
		d.kint("event", int64(s.Event))
		d.kint("t", int64(s.At))
		d.kstr("text", s.Text)
		d.klist("pins", func() {
			for _, pin := range s.Pins {
				d.str(string(pin))
			}
		})
	})
	if r := o.Recover; r != nil {
		d.key("recover")
		d.object(func() {
			d.kint("incident", int64(r.Incident))
			d.kstr("title", r.Title)
		})
	}
	if len(o.Compare) > 0 {
		d.key("compare")
		d.object(func() {
			d.kstr("title", o.Compared)
			each(d, "others", o.Compare, func(d *doc, c engine.Comparison) {
				d.kstr("label", c.Label)
				d.kstr("protocol", c.Protocol)
				d.kstr("incident", scenario.IncidentName(&engine.Incident{Title: c.Incident}))
			})
		})
	}
}

// kverdict writes a verdict, unless it is good.
func (d *doc) kverdict(v engine.Verdict) {
	if v != engine.Good {
		d.kstr("verdict", v.String())
	}
}

func (d *doc) chapter(c *story.Chapter) {
	d.open('{')
	d.kint("event", int64(c.Event))
	d.kint("t", int64(c.At))
	d.kstr("title", c.Title)
	d.kopt("icon", c.Icon)
	d.kopt("caption", c.Caption)
	d.kopt("question", c.Question)
	d.kverdict(c.Verdict)
	if c.Harm != "" {
		d.key("harm")
		d.open('{')
		d.kstr("text", c.Harm)
		d.kint("event", int64(c.HarmEvent))
		d.close('}')
	}
	d.close('}')
}

// source returns the branch shown, as far as it has been computed.
func (s *session) source() story.Source {
	b, head := s.shown, s.rec.Head()
	return story.Source{Script: s.script, Recording: s.rec, Marks: b.marks, Milestones: b.milestones, Sandbox: s.isSandbox(),
		Driven: b.runner == nil || isRecorded(b.runner.Branch()), Last: head.Count(), Until: head.Now()}
}

// wholeSource computes the branch shown up to its end, and returns it. ready is false if the script or the budget has not got there.
func (s *session) wholeSource(budget *int) (src story.Source, ready bool) {
	if s.plays() {
		s.shown.finish(budget)
	}
	if s.scripted() {
		return s.source(), false
	}
	end := s.end()
	if end != noEnd {
		for meter := effort.From(s.rec.Head()); s.step(end); *budget -= meter.Event(s.rec.Head()) {
			if *budget <= 0 {
				return s.source(), false
			}
		}
		s.rec.Reach(end)
		s.watch()
	}
	src = s.source()
	switch head := s.rec.Head(); {
	case head.Ending() != nil && (end == noEnd || head.Now() <= end):
		src.Complete = true
	case end != noEnd:
		src.Complete, src.Last, src.Until = true, s.rec.CountAt(end), end
		if head.Idle() && src.Last == head.Count() && s.challenge == nil && !src.Sandbox { // nothing is left to wait for
			src.Until = min(end, max(s.shown.until, s.rec.PositionOf(src.Last).At))
		}
	}
	return src, true
}

// scripted reports whether the script's lines are still being carried out in the branch shown.
func (s *session) scripted() bool {
	if s.mirror != nil {
		return s.plays() && s.shown.unfinished()
	}
	return s.shown.runner != nil && !s.shown.runner.Done()
}

// end returns the time at which playback of the branch shown stops, unless the run ends earlier.
func (s *session) end() engine.Time {
	b, actions := s.shown, s.rec.Actions()
	last := noEnd
	if len(actions) > 0 {
		last = actions[len(actions)-1].At.At
	}
	settled := last + engine.Time(sandbox.Settle(s.script.Cluster.Protocol))
	switch {
	case s.script.Cluster.Protocol.Recorded != nil:
		return s.script.Cluster.Protocol.Recorded.End
	case s.mirror != nil && !s.plays():
		return noEnd
	case s.challenge != nil:
		return s.challenge.Until()
	case s.isSandbox() && b.runner != nil && len(b.marks) > 0 && b.until >= settled: // slow settings need more time to play out
		return b.until
	case s.isSandbox() && last <= 0 && !s.hasIncident():
		return noEnd
	case s.isSandbox():
		return settled
	case b.runner != nil && (b.until > max(0, last) || hasStatement(b.runner.Branch(), isCheck)):
		return b.until
	case last == noEnd:
		return noEnd
	}
	return max(b.until, settled)
}

func (s *session) hasIncident() bool {
	return slices.ContainsFunc(s.shown.marks, func(m scenario.Mark) bool { return m.Incident != "" && m.Count > 0 })
}

func (s *session) isSandbox() bool {
	return s.script.Cluster.Protocol.Sandbox != nil && (s.sandbox || s.hasIncident())
}

func hasStatement(b *scenario.Branch, match func(scenario.Statement) bool) bool {
	return slices.ContainsFunc(b.Items, func(it scenario.Item) bool { return match(it.Do) })
}

// isRecorded reports whether a branch looks as a recorded run does: every action has a time, and no line has a goal.
func isRecorded(b *scenario.Branch) bool {
	return !slices.ContainsFunc(b.Items, func(it scenario.Item) bool {
		act, acts := it.Do.(scenario.Act)
		return acts && it.At == nil && !sim.AtStart(act.Action) || isCheck(it.Do)
	})
}

// isCheck reports whether a statement waits for a goal or expects one.
func isCheck(st scenario.Statement) bool {
	e, expects := st.(scenario.Expect)
	return expects && e.Goal != nil || isUntil(st)
}

func isUntil(st scenario.Statement) bool {
	_, ok := st.(scenario.Until)
	return ok
}
