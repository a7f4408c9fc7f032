package roleplay

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Debrief tells one viewer how a round ended, and why.
type Debrief struct {
	Verdict    Verdict
	Label      string // "Atomicity violated"
	Title      string // "You aborted alone after voting yes."
	Text       string // the state at the end
	Violations []Violation
	Nodes      []Node // by seat
	Steps      []Step
	Lessons    []Lesson
	Rewind     int    // the number of answers to keep in order to make the most instructive choice again
	Scenario   string // the round with its choices as decide actions
}

// A Verdict sums a round up.
type Verdict string

// The verdicts.
const (
	Safe     Verdict = "safe"     // nobody broke a rule
	Lucky    Verdict = "lucky"    // someone did, and no invariant was violated
	Violated Verdict = "violated" // an invariant was
)

// A Violation is an invariant that is false at the end of a round, or an [engine.RoundCheck] that failed during it.
type Violation struct{ Name, Title, Text string }

// A Lesson explains one choice.
type Lesson struct {
	Kind       LessonKind
	Seat       int
	Lead, Text string
}

// A LessonKind says why a choice is worth explaining.
type LessonKind string

// The kinds of Lesson.
const (
	BlamedLesson  LessonKind = "blamed"  // it caused the violation
	LuckyLesson   LessonKind = "lucky"   // it was unsafe, and nothing was violated
	UnsafeLesson  LessonKind = "unsafe"  // it was unsafe, and other choices caused the violation
	CostLesson    LessonKind = "cost"    // it was safe, at a price
	AvoidedLesson LessonKind = "avoided" // another option would have caused a violation
)

// Debrief explains the round to the player of a seat, or to a spectator if viewer is -1. It returns nil until the round is over.
func (g *Game) Debrief(viewer int) *Debrief {
	if g.run.open != nil {
		return nil
	}
	d := &Debrief{Verdict: Safe, Label: "Guarantee kept", Title: "Every node followed the rules.", Text: g.outcome() + g.unanswered(),
		Violations: g.run.violations(), Scenario: g.scenario()}
	for seat := range g.seats() {
		d.Nodes = append(d.Nodes, g.Node(seat))
	}
	blamed := g.blame(d.Violations)
	lucky := g.unsafeBut(blamed...)
	for i := range d.Violations {
		d.Violations[i].Text = capital(g.named(d.Violations[i].Text)) + "."
	}
	harmless, aside := LuckyLesson, "That was unsafe, although the guarantee held this time."
	if len(d.Violations) > 0 {
		d.Verdict, d.Label, d.Title = Violated, g.label(d.Violations), d.Violations[0].Text
		if g.run.rec.Head().Ending() == nil { // the state at the end may no longer show the damage
			d.Text = d.Violations[0].Text + " " + d.Text
		}
		harmless, aside = UnsafeLesson, "That broke a rule too, but in a replay the violation happens without it."
	}
	switch {
	case len(blamed) > 0:
		latest := slices.Clone(blamed)
		slices.Reverse(latest) // the last choice at fault is the closest to the damage, and the first is the one to make again
		d.Title, d.Rewind = g.did(foremost(latest, viewer), blamed, viewer)+".", foremost(blamed, viewer).answer
	case len(lucky) > 0 && d.Verdict == Safe:
		c := foremost(lucky, viewer)
		d.Verdict, d.Label, d.Title, d.Rewind = Lucky, "Guarantee kept, by luck", g.did(c, lucky, viewer)+", and got away with it.", c.answer
		if len(g.replay(optionsOf(lucky), nil)) > 0 {
			aside = "That was unsafe. The guarantee held only because of other choices: with the protocol's in their place, it breaks."
		}
	}
	for _, c := range blamed {
		lead := g.did(c, blamed, viewer) + "."
		if others := g.unsafeBut(c); len(blamed) > 1 && !g.suffice(others, d.Violations) {
			lead += " It took several mistakes: in a replay without this one, the violation doesn't happen."
		}
		d.teach(Lesson{BlamedLesson, c.Seat, lead, g.named(c.picked.Lesson)})
	}
	for _, c := range lucky {
		d.teach(Lesson{harmless, c.Seat, g.did(c, lucky, viewer) + ". " + aside, g.named(c.picked.Lesson)})
	}
	for _, c := range g.run.choices {
		if c.picked != nil && !c.unsafe() && c.picked.Lesson != "" && (c.Seat == viewer || c.picked.Option != c.Own) {
			d.teach(Lesson{CostLesson, c.Seat, g.who(viewer, c) + " chose " + quoted(c.picked) + ", which is safe.", g.named(c.picked.Lesson)})
		}
	}
	switch d.Steps = g.fold(g.account(viewer, blamed), viewer); d.Verdict {
	case Safe:
		g.tempt(d, viewer)
	case Violated:
		d.Steps = append(d.Steps, Step{At: g.run.rec.Head().Now(), Text: d.Label + ".", Kind: ViolationStep, Seat: -1})
	}
	return d
}

// teach adds a lesson, without repeating an earlier one's text.
func (d *Debrief) teach(l Lesson) {
	for _, earlier := range d.Lessons {
		if earlier.Lead == l.Lead {
			return
		}
		if earlier.Text == l.Text {
			l.Text = ""
		}
	}
	d.Lessons = append(d.Lessons, l)
}

// foremost returns the viewer's first choice among some, or else the first.
func foremost(some []*choice, viewer int) *choice {
	return some[max(0, slices.IndexFunc(some, func(c *choice) bool { return c.Seat == viewer }))]
}

// did says who, among some choices, did the same unsafe thing as c: "You and n3 aborted alone after voting yes".
func (g *Game) did(c *choice, among []*choice, viewer int) string {
	same := slices.DeleteFunc(slices.Clone(among), func(other *choice) bool { return other.picked.Did != c.picked.Did })
	return g.who(viewer, same...) + " " + g.named(c.picked.Did)
}

// label names what was violated. The Roleplay's labels come first, in their order.
func (g *Game) label(violated []Violation) string {
	for _, l := range g.protocol.Roleplay.Labels {
		if includes(violated, l.Invariant) {
			return l.Text
		}
	}
	return capital(violated[0].Name) + " violated"
}

// tempt adds to a safe round the viewer's first unsafe option that would have violated an invariant, if a replay finds one.
func (g *Game) tempt(d *Debrief, viewer int) {
	for i, s := range d.Steps {
		if s.Kind != SafeStep || g.run.choices[s.q].Seat != viewer {
			continue
		}
		c := g.run.choices[s.q]
		for _, o := range c.Offers {
			if o.Did == "" {
				continue
			}
			if len(g.replay(map[key]string{c.key: o.Option}, g.safeOptions())) > 0 {
				lead := engine.Sprint("Choosing % at step % would have broken the guarantee. Rewind to try it.", quoted(o), i+1)
				d.Lessons, d.Rewind = slices.Insert(d.Lessons, 0, Lesson{AvoidedLesson, viewer, lead, g.named(o.Lesson)}), c.answer
				return
			}
		}
	}
}

// outcome describes the nodes as the invariants saw them, which includes writes that have yet to reach a disk.
func (g *Game) outcome() string {
	w := g.run.rec.Head()
	s := w.Snapshot(w.Harms())
	for slot := range s.Nodes {
		if s.Nodes[slot] != nil {
			s.Nodes[slot] = w.LastEngine(slot)
		}
	}
	return g.named(g.protocol.Roleplay.Outcome(s))
}

// unanswered returns a sentence about the questions that players left to the protocol, after a space, or "".
func (g *Game) unanswered() string {
	n := 0
	for _, c := range g.run.choices {
		if c.answer >= 0 && c.picked == nil {
			n++
		}
	}
	if n == 0 {
		return ""
	}
	return " The protocol made " + say.Count(n, "choice", "choices") + " for players who didn't answer."
}
