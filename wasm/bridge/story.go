package bridge

import (
	"slices"

	"quorumlab/protocols/deployed"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/effort"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/explain/story"
	"quorumlab/wasm/internal/schema"
)

// noEnd is the end of a run that plays on.
const noEnd engine.Time = -1

// A storyEnd identifies the run that a story is about. A rewind replaces the head.
type storyEnd struct {
	head  *sim.World
	last  sim.EventID
	until engine.Time
}

func (s *session) Story(r *schema.Request) (*schema.Story, error) {
	upto, err := option(r.Args, "upto=", 0, 1<<31, -1)
	if err != nil {
		return nil, err
	}
	paused, err := option(r.Args, "paused=", 0, 1<<50, -1)
	if err != nil {
		return nil, err
	}
	if s.script.Deployment, err = deployed.Parse(r.Body); err != nil {
		return nil, err
	}
	s.sandbox = s.sandbox || slices.Contains(r.Args, "sandbox")
	src, ready, budget := s.source(), true, s.budget
	if s.isPlanned(r) { // an incident does not give a lesson's run the sandbox's warm-up or its answers
		src.Sandbox = s.sandbox
	}
	if upto >= 0 {
		w, err := s.rec.Seek(sim.EventID(upto))
		if err != nil {
			return nil, err
		}
		src.Last, src.Until, src.Hidden = w.Count(), s.rec.PositionOf(w.Count()).At, true
		if at := engine.Time(paused); src.Sandbox && at >= src.Until && s.settledAt(src.Last, at) {
			src.Complete, src.Until = true, at
		}
	} else {
		src, ready = s.wholeSource(&budget)
	}
	b, end := s.shown, storyEnd{s.rec.Head(), src.Last, src.Until}
	// Telling the story again can take longer than a request's share of the reruns.
	if slices.Contains(r.Args, "causes") && b.pending == end && !b.teller.FindCauses(s.budget) {
		return &schema.Story{More: true}, nil
	}
	told, done := b.teller.Tell(src, max(1, budget))
	if o := told.Outcome; o != nil && o.Pending && b.teller.FindCauses(s.budget) {
		told, done = b.teller.Tell(src, max(1, budget))
	}
	b.pending = storyEnd{}
	if o := told.Outcome; o != nil && o.Pending {
		b.pending = end
	}
	out := &schema.Story{More: !ready || !done, Outcome: endCard(told.Outcome, src.Until)}
	for i := range told.Chapters {
		out.Chapters = append(out.Chapters, chapterOf(&told.Chapters[i]))
	}
	for _, t := range told.Ticks {
		out.Ticks = append(out.Ticks, schema.OpTick{T: t.Call, End: t.Return, Failed: t.Failed, Lost: t.Lost})
	}
	if s.challenge != nil && upto < 0 && ready && done {
		out.Pauses = []schema.Pause{}
		for _, p := range story.Pauses(s.challenge, s.rec) {
			out.Pauses = append(out.Pauses, schema.Pause{T: p.At, Reason: p.Reason})
		}
	}
	if src.Complete {
		out.End = new(src.Until)
	}
	return out, nil
}

// settledAt reports whether a sandbox would show its end card by event k and time t: its run has ended, or its last fault has had
// time to show its effects.
func (s *session) settledAt(k sim.EventID, t engine.Time) bool {
	last := noEnd
	for _, a := range s.rec.Actions()[s.setup():] {
		if a.At.At <= t {
			last = a.At.At
		}
	}
	ending := s.rec.Head().Ending()
	return last != noEnd && (ending != nil && ending.Event <= k || t >= last+engine.Time(sandbox.Settle(s.script.Cluster.Protocol)))
}

func endCard(o *story.Outcome, end engine.Time) *schema.Outcome {
	if o == nil {
		return nil
	}
	out := &schema.Outcome{Kind: o.Kind, Label: o.Label, Title: o.Title, Text: o.Text, Why: o.Why, Pending: o.Pending, Fixable: o.Fixable}
	for _, c := range o.CountersAt(end) {
		out.Counters = append(out.Counters, counterOf(&c))
	}
	if o.Kind != "limit" && o.Doubt == "" {
		out.Verdict = schema.Verdict(o.Verdict.String())
	}
	for _, s := range o.Steps {
		out.Steps = append(out.Steps, schema.OutcomeStep{Event: s.Event, T: s.At, Text: s.Text, Pins: s.Pins})
	}
	if r := o.Recover; r != nil {
		out.Recover = &schema.Recovery{Incident: r.Incident, Title: r.Title, Icon: r.Icon, Lines: r.Lines}
	}
	if len(o.Compare) > 0 {
		out.Compare = &schema.Comparison{Title: o.Compared}
	}
	for _, c := range o.Compare {
		incident := scenario.IncidentName(&engine.Incident{Title: c.Incident})
		out.Compare.Others = append(out.Compare.Others, schema.ComparedIncident{Label: c.Label, Protocol: c.Protocol, Incident: incident})
	}
	return out
}

func chapterOf(c *story.Chapter) schema.Chapter {
	out := schema.Chapter{Event: c.Event, T: c.At, Title: c.Title, Icon: c.Icon, Caption: c.Caption, Question: c.Question,
		Verdict: convert.UnlessGood(c.Verdict)}
	if c.Harm != "" {
		out.Harm = &schema.ChapterHarm{Text: c.Harm, Event: c.HarmEvent}
	}
	return out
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
	case s.isSandbox() && len(actions) == s.setup() && !s.hasIncident():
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
	_, waits := st.(scenario.Until)
	return expects && e.Goal != nil || waits
}
