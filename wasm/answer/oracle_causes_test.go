package answer_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/clicktest"
)

var (
	// excuse matches a step that says that a fault was not needed.
	excuse = regexp.MustCompile(`verdict is the same without|affects (no|a) client request`)
	// aside matches one that says that only a counter needs it.
	aside = regexp.MustCompile(`not the verdict`)

	numberWord = regexp.MustCompile(`\b\d[\d.]*( m?s\b)?`)
	nodeWord   = regexp.MustCompile(`\b[a-zA-Z]\d+\b`)
	digits     = regexp.MustCompile(`[\d.]+`)
)

// An account is what a card's steps say about the faults.
type account struct {
	named     moveSet     // those that have a step, without an excuse
	blamed    moveSet     // those of them that it presents as causes, and not only by what a node did on their command
	mechanism engine.Time // of the first step that is no action
}

func (o *oracle) accountOf(card *outcome) account {
	a, trace := account{mechanism: o.end}, o.run.Trace()
	for _, s := range card.Steps {
		e, at := trace.Event(sim.EventID(max(1, s.Event))), engine.Time(s.T)
		if e.Kind != sim.KindAction {
			a.mechanism = min(a.mechanism, at)
		} else if e.Cause > 0 && o.moveAt(at) < 0 { // a fail action is told by one of its crashes
			if i := o.moveAt(trace.Event(e.Cause).At); i >= 0 && o.moves[i].Verb() == "fail" {
				at = o.moves[i].At
			}
		}
		i := o.moveAt(at)
		if i < 0 || !o.faults.has(i) || excuse.MatchString(s.Text) {
			continue
		}
		a.named |= 1 << i
		byTitle := o.moves[i].Chapter != "" && strings.HasPrefix(s.Text, o.moves[i].Chapter+".")
		if (e.Kind == sim.KindAction || byTitle) && !aside.MatchString(s.Text) {
			a.blamed |= 1 << i
		}
	}
	return a
}

// sceneOf returns the faults that were over before the first named one, and the commands before it. They may have chosen the leader.
func (o *oracle) sceneOf(a account) moveSet {
	for i, first := range o.moves {
		if a.named.has(i) {
			return o.faults & o.movesThat(func(m clicktest.Move) bool {
				return m.Ended != 0 && m.Ended < first.At || m.Verb() == "command" && m.At < first.At
			})
		}
	}
	return 0
}

// judgeCauses requires that the named faults are enough for the trouble, and that each blamed one makes a difference.
func (o *oracle) judgeCauses(card *outcome) (flaws []flaw) {
	a, omitted, needless := o.accountOf(card), o.omitted, o.needless
	if o.exact {
		omitted, needless = o.omittedExactly, o.needlessExactly
	} else {
		flaws = o.old(a)
	}
	troubled := card.Verdict != "good" || o.own().answer.Label != o.with(o.loads).answer.Label
	if strings.Contains(card.Text, "could not single out") {
		flaws = append(flaws, flawed(abstention, "%d clicks", len(o.moves))...)
	} else if troubled || o.exact {
		flaws = append(flaws, omitted(a)...)
	}
	for i, m := range o.moves {
		if troubled && a.blamed.has(i) && needless(a, i) { // without trouble, a step may say how the cluster rode out a fault
			if !o.exact && o.tellsOlderEpisode(a, i) {
				flaws = append(flaws, flawed(lookAlike, "without %v, the card has the same title for an earlier fault", m)...)
				continue
			}
			return append(flaws, flawed(causeNeedless, "the card is the same without %v", m)...)
		}
	}
	return flaws
}

// tellsOlderEpisode reports whether a green card tells only what followed a move, while without that move it tells something that began
// well before. The titles can be the same, as after two failovers, but the card is right to name the move.
func (o *oracle) tellsOlderEpisode(a account, move int) bool {
	at, without := o.moves[move].At, o.with(o.faults.without(move)).answer
	earlier := func(r engine.Reason) bool { return r.Text != "" && r.Moment.Event > 0 && r.Moment.At < at-o.settle/5 }
	return o.own().answer.Verdict == engine.Good && a.mechanism >= at && slices.ContainsFunc(without.Why, earlier)
}

// old finds blame on a fault that was repaired long before anything that the card tells. Harm can have causes of any age.
func (o *oracle) old(a account) []flaw {
	for i, m := range o.moves {
		if o.own().harm.worst() < 0 && a.blamed.has(i) && m.Ended != 0 && m.Ended < a.mechanism-o.settle/2 {
			return flawed(causeOld, "%v ended at %v", m, m.Ended)
		}
	}
	return nil
}

// omitted does not ask that a load is named.
func (o *oracle) omitted(a account) []flaw {
	enough := func(kept moveSet) bool { return o.hasTrouble(o.with(kept)) }
	if slices.ContainsFunc([]moveSet{a.named | o.sceneOf(a) | o.loads, a.named | o.loads, a.named}, enough) {
		return nil
	}
	return flawed(causeOmitted, "with only the named faults, the card is %q, with harm %v", o.with(a.named).shown, o.with(a.named).harm)
}

func (o *oracle) needless(a account, move int) bool {
	alike := func(among moveSet) bool { return o.looksAlike(o.with(among.without(move))) }
	return alike(o.faults) && (alike(a.named|o.loads|o.sceneOf(a)) || alike(a.named|o.loads))
}

// omittedExactly also requires a step for each fault since the scene without which the label changes.
func (o *oracle) omittedExactly(a account) []flaw {
	unnamed := o.faults &^ a.named &^ o.sceneOf(a)
	for i, m := range o.moves {
		if unnamed.has(i) && o.with(o.faults.without(i)).shown != o.own().shown {
			return flawed(causeOmitted, "without %v, the card is %q", m, o.with(o.faults.without(i)).shown)
		}
	}
	if len(o.sufficient(a)) == 0 {
		return flawed(causeOmitted, "with only the named faults, the card is %q", o.with(a.named).shown)
	}
	return nil
}

func (o *oracle) needlessExactly(a account, move int) bool {
	matters := func(among moveSet) bool { return !o.retells(o.with(among.without(move))) }
	return !matters(o.faults) && !slices.ContainsFunc(o.sufficient(a), matters)
}

// sufficient returns each set that gives the card's label, and has the blamed faults, some of the other named ones, and some of the scene.
func (o *oracle) sufficient(a account) (sets []moveSet) {
	optional := (a.named | o.sceneOf(a)) &^ a.blamed
	for some := optional; ; some = (some - 1) & optional {
		if o.with(a.blamed|some).shown == o.own().shown {
			sets = append(sets, a.blamed|some)
		}
		if some == 0 {
			return sets
		}
	}
}

// hasTrouble reports whether a replay has the run's trouble: half of its harm, or unserved clients, or else the engine's label.
func (o *oracle) hasTrouble(r *replayed) bool {
	own := o.own()
	if k := own.harm.worst(); k >= 0 {
		return 2*r.harm[k] >= own.harm[k]
	}
	switch n := o.neglectIn(own); {
	case len(n.unserved) > 0:
		return len(o.neglectIn(r).unserved) > 0
	case n.waiting() && own.answer.Verdict == engine.Good:
		return o.neglectIn(r).waiting()
	}
	return r.answer.Label == own.answer.Label
}

// looksAlike reports whether a reader couldn't tell a replay from the run.
func (o *oracle) looksAlike(r *replayed) bool {
	own := o.own()
	a, b := nodeWord.ReplaceAllString(r.answer.Title, ""), nodeWord.ReplaceAllString(own.answer.Title, "")
	near := func(x, y string) bool {
		p, q := amountOf(x), amountOf(y)
		return 10*max(p-q, q-p) <= max(p, q) || strings.HasSuffix(x, "s") && max(p-q, q-p) <= 0.25
	}
	return r.answer.Label == own.answer.Label && r.harm == own.harm && 10*r.longest >= 9*own.longest &&
		numberWord.ReplaceAllString(a, "") == numberWord.ReplaceAllString(b, "") &&
		slices.EqualFunc(numberWord.FindAllString(a, -1), numberWord.FindAllString(b, -1), near) &&
		slices.Equal(o.neglectIn(r).unserved, o.neglectIn(own).unserved)
}

// amountOf reads a count, or a duration in seconds.
func amountOf(text string) float64 {
	number, unit, _ := strings.Cut(text, " ")
	x, _ := strconv.ParseFloat(strings.TrimSuffix(number, "."), 64)
	if unit == "ms" {
		return x / 1000
	}
	return x
}

// retells reports whether a replay has the run's label and title, its steps at nearly the same times, and at least half of the
// trouble that it counts. Which node or request a step names is left to chance.
func (o *oracle) retells(r *replayed) bool {
	own, slack := o.own(), o.settle/5
	lacksStep := func(want engine.Reason) bool {
		isAction := want.Text == "" || engine.IsFault(want.Moment) || engine.IsRepair(want.Moment)
		return !isAction && !slices.ContainsFunc(r.answer.Why, func(got engine.Reason) bool {
			near := want.Moment.At-slack <= got.Moment.At && got.Moment.At <= want.Moment.At+slack
			return near && digits.ReplaceAllString(got.Text, "") == digits.ReplaceAllString(want.Text, "")
		})
	}
	lacksTrouble := func(want *engine.Counter) bool {
		return want.Verdict != engine.Good && slices.ContainsFunc(r.answer.Counters, func(got *engine.Counter) bool {
			whole, _ := strconv.Atoi(want.Value)
			part, _ := strconv.Atoi(got.Value)
			return got.Name == want.Name && part > 0 && 2*part < whole
		})
	}
	dropsToZero := func(want *engine.Counter) bool { // a counter of harm is absent while there is none
		counts := func(c *engine.Counter) bool { return c.Name == want.Name && strings.TrimPrefix(c.Value, "$") != "0" }
		return want.Verdict != engine.Good && counts(want) && !slices.ContainsFunc(r.answer.Counters, counts)
	}
	sameHarm := r.harm.worst() == own.harm.worst() && r.lapse == own.lapse
	return r.shown == own.shown && r.answer.Title == own.answer.Title && sameHarm && 4*r.longest >= 3*own.longest &&
		!slices.ContainsFunc(own.answer.Counters, dropsToZero) && !slices.ContainsFunc(own.answer.Why, lacksStep) &&
		!slices.ContainsFunc(own.answer.Counters, lacksTrouble)
}
