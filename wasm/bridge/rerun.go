package bridge

import (
	"errors"
	"math"

	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/rerun"
)

// A fixSearch is a search, and the run that it is about. A rewind replaces the head, and an action changes the last event.
type fixSearch struct {
	*rerun.Search
	head *sim.World
	last sim.EventID
}

// original returns the branch shown, for a rerun with other settings.
func (s *session) original() *rerun.Original {
	b, head := s.shown, s.rec.Head()
	o := &rerun.Original{Script: s.script, Actions: s.rec.Actions(), Marks: b.marks, End: s.end(), Sandbox: s.isSandbox()}
	o.Conditional = b.runner != nil && hasStatement(b.runner.Branch(), isUntil)
	if e := head.Ending(); e != nil && e.Reason == sim.Violation && !o.Sandbox && (o.End == noEnd || head.Now() <= o.End) {
		o.End, o.Stopped = head.Now(), true
	}
	return o
}

// vary writes the branch shown as a scenario with other settings.
func (s *session) vary(d *doc, settings string) error {
	if budget := math.MaxInt; s.plays() {
		s.shown.finish(&budget)
	}
	if s.scripted() {
		return errors.New("vary: the scenario is still running; wait for it to finish")
	}
	v, err := rerun.Vary(s.original(), settings, bounds())
	if err != nil {
		return err
	}
	d.ksource("text", v.Text)
	if s.plays() {
		d.klist("who", func() {
			for _, i := range v.From {
				d.int(int64(s.shown.run.Authors()[i].By))
			}
		})
	}
	each(d, "dropped", v.Dropped, func(d *doc, x rerun.Dropped) {
		d.kstr("line", x.Line)
		d.kstr("why", x.Why)
	})
	return nil
}

// fix continues the search for a setting with which the branch shown does no harm.
func (s *session) fix(d *doc, budget int) {
	b := s.shown
	src, ready := s.wholeSource(&budget)
	if ready && !src.Complete {
		return
	}
	if head := s.rec.Head(); ready && (b.fix.head != head || b.fix.last != src.Last) {
		findings := b.teller.Findings(src, budget)
		if ready = findings != nil; ready {
			b.fix = fixSearch{rerun.NewSearch(s.original(), findings, bounds()), head, src.Last}
		}
	}
	if !ready || !b.fix.Step(budget) {
		d.kbool("more", true)
		return
	}
	d.foundFix(b.fix.Found, b.fix.Says())
}

// foundFix writes the result of a search for a fix.
func (d *doc) foundFix(found *rerun.Fix, says string) {
	d.kopt("says", says)
	if found != nil {
		d.key("fix")
		d.open('{')
		d.kstr("settings", found.Settings)
		d.kstr("label", found.Label)
		d.close('}')
	}
}
