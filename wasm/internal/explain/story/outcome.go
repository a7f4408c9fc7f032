package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/sandbox"
)

// An Outcome says how a run ended.
type Outcome struct {
	Kind    string         // ok, harm, violated, limit, or failed for a run that is not good but has no harm
	Verdict engine.Verdict // a run that reached a limit has none
	Doubt   string         // if set, why the verdict says nothing about the script's deployment

	Label, Title, Text string
	Counters           []*engine.Counter // the protocol's own
	Steps              []Step
	Why                sim.EventID // the event that best shows the cause, or 0
	Pending            bool        // the steps still lack the faults and repairs that the outcome needs

	Fixable  bool // a search for a fix may find one
	Recover  *Recovery
	Compared string // introduces Compare: "Same crash"
	Compare  []engine.Comparison
}

// CountersAt returns the outcome's counters, with their running clocks stopped at a time.
func (o *Outcome) CountersAt(t engine.Time) (counters []engine.Counter) {
	for _, running := range o.Counters {
		c := *running
		if c.Start.Happened() {
			c.Value, c.Start = engine.Sprint("%", engine.Duration(t-c.Start.At).Rounded()), engine.Moment{}
		}
		counters = append(counters, c)
	}
	return counters
}

// outcome tells the end of a run in the engine's words. It uses general ones if there are none, or if they miss what the checks found.
func (t *Teller) outcome(onsets []onset, chapters []Chapter) *Outcome {
	f := t.final
	if f.Ending != nil && !f.Harmed() {
		return &Outcome{Kind: "limit", Title: "The run reached its limit", Text: phrase.Sentence(strings.TrimPrefix(f.Ending.Text, "Run ended: "))}
	}
	o, key := t.success(), t.Last
	if f.Harmed() {
		o = t.failure(onsets)
		key = max(o.Why, onsets[0].event)
	}
	o.Verdict, o.Label = f.Verdict(), f.Label()
	if f.unserved != nil && !f.Harmed() {
		t.tellUnserved(o)
	} else {
		o.Steps = t.generalSteps(key, chapters, o.Steps)
	}
	if a := f.Answer; a != nil {
		o.Counters = a.Counters
		adequate := f.adequate()
		if adequate {
			o.Title, o.Text = phrase.Sentence(t.names.Replace(a.Title)), t.withChecks(t.names.Replace(a.Detail))
		}
		if steps := t.declaredSteps(a.Why, onsets); len(steps) > 0 && (adequate || !f.concluded()) {
			o.Steps = steps
		}
	}
	o.Steps = t.withCauses(o)
	t.unpinRemoved(o.Steps)
	if !f.Harmed() {
		if o.Kind = "ok"; o.Verdict != engine.Good {
			o.Kind = "failed"
		}
	}
	o.Fixable = o.Verdict != engine.Good || f.Answer != nil && len(f.Answer.Fixes) > 0
	t.suggest(o)
	t.withhold(o)
	return o
}

// withChecks adds to an engine's own explanation what only the checks can say: which guarantee was violated, is missing, or was not checked.
func (t *Teller) withChecks(text string) string {
	switch f := t.final; {
	case f.stopped():
		text += " This violates the invariant “" + InvariantTitle(t.head.Protocol(), f.Ending.Name) + "”."
	case f.Anomaly != nil:
		text += " The history is not linearizable."
	}
	if t.final.Harmed() {
		text += " " + t.caveat()
	} else if n := t.final.unchecked; n > 0 && t.final.Verdict() == engine.Good {
		text += " " + say.Count(n, "invariant was", "invariants were") + " not checked."
	}
	return strings.TrimSpace(text)
}

// failure returns the outcome of a run with harm or a violation, in general terms. Its steps are only those that show what is wrong.
func (t *Teller) failure(onsets []onset) *Outcome {
	f := t.final
	o := &Outcome{Kind: "harm"}
	var sentences []string
	violation := func(title, text string, k sim.EventID) {
		o.Title, o.Why, o.Steps, sentences = title, k, []Step{t.stepAt(k, text)}, t.explainViolation(text, k)
	}
	switch worst := f.Worst(); {
	case worst != nil:
		o.Title, o.Why, sentences = HarmTitle(worst), onsets[0].event, t.explainHarm(worst, onsets[0].event)
		o.Steps = t.harmSteps(worst, onsets[0].event)
		if more := len(worst.Found) - 1; more > 0 && worst.Kind == sim.LostWrites {
			sentences = append(sentences, say.Count(more, "more write was", "more writes were")+" lost")
		}
		if id := worst.Found[0].Op; id > 0 && worst.Kind != sim.DuplicateWrites {
			if returned := t.head.Ops()[id-1].Return; returned > 0 && returned <= t.Last {
				o.Why = returned
			}
		}
	case f.stopped() && f.Ending.Name == "engine" && f.Ending.Line > 0:
		violation("The program failed", "Error on "+f.Ending.Text, f.Ending.Event)
	case f.stopped():
		violation(t.violationTitle(f.Ending.Name), f.Ending.Text, f.Ending.Event)
	case f.Anomaly != nil:
		a := f.Anomaly
		violation("The history is not linearizable",
			say.Sprintf("%v's %s returned %s, which no order of the operations explains", a.Client, phrase.Call(a.In), phrase.Result(a.Out)), a.Return)
	default:
		l := &f.Lapses[0]
		violation(t.violationTitle(l.Name), l.Text, l.Event)
	}
	if f.Violated() {
		o.Kind = "violated"
	}
	for i, s := range sentences {
		sentences[i] = phrase.Sentence(t.names.Replace(s))
	}
	o.Text = strings.TrimSuffix(strings.Join(sentences, " ")+" "+t.caveat(), " ")
	return o
}

// HarmTitle says how much harm of a kind was found: "2 reads were stale".
func HarmTitle(h *sim.HarmCount) string {
	n := len(h.Found)
	switch h.Kind {
	case sim.LostWrites:
		return say.Count(n, "acknowledged write was", "acknowledged writes were") + " lost"
	case sim.DuplicateWrites:
		return say.Count(n, "write was", "writes were") + " duplicated"
	}
	return say.Count(n, "read was", "reads were") + " stale"
}

func (t *Teller) violationTitle(name string) string {
	if name == "engine" {
		return "The engine panicked"
	}
	return "Invariant violated: “" + InvariantTitle(t.head.Protocol(), name) + "”"
}

// InvariantTitle returns the words under which the page lists an invariant.
func InvariantTitle(p *engine.Protocol, name string) string {
	for _, inv := range slices.Concat(p.Invariants, p.Final) {
		if inv.Name == name && inv.Title != "" {
			return inv.Title
		}
	}
	for _, m := range p.Monitors {
		if m.Name == name && m.Title != "" {
			return m.Title
		}
	}
	return name
}

// explainHarm tells the first case of a kind of harm, which first shows at event onset.
func (t *Teller) explainHarm(h *sim.HarmCount, onset sim.EventID) []string {
	first := h.Found[0]
	if t.head.Protocol().System != nil { // its audit finds harm long after the fact
		return []string{first.Text}
	}
	if first.Op > 0 {
		op := &t.head.Ops()[first.Op-1]
		first.Text = phrase.Tidy(first.Text, op.In, op.Out)
	}
	if h.Kind != sim.LostWrites || first.Op == 0 || t.head.Ops()[first.Op-1].Open() {
		return t.explainViolation(first.Text, onset)
	}
	op := &t.head.Ops()[first.Op-1]
	item, lost := phrase.Item(op.In), max(op.Return, t.lossOf(op.ID, true))
	acknowledged := op.Client.String() + "'s " + phrase.Brief(op.In) + " was acknowledged"
	if client, _ := t.head.Node(op.Client); !client.Role.Outside {
		acknowledged = op.Client.String() + " acknowledged " + item
	} else if by := t.acknowledger(op); by != 0 && strings.Contains(item, " ") {
		acknowledged = by.String() + " acknowledged " + op.Client.String() + "'s " + item
	} else if by != 0 {
		acknowledged = by.String() + " acknowledged " + item + " to " + op.Client.String()
	}
	acknowledged += " at " + readable(op.ReturnAt)
	loss := "the write was already lost"
	if at := t.timeOf(lost); at > op.ReturnAt {
		loss = "the write was lost at " + readable(at)
	} else if lost > op.Return {
		loss = "the write was lost"
	}
	// Keep what the audit adds to the bare fact.
	if _, detail, _ := strings.Cut(first.Text, ", but "); detail != "" && !strings.HasSuffix(detail, " lost") {
		if strings.HasPrefix(detail, "is ") {
			detail = "it " + detail
		}
		if !strings.Contains(first.Text, "acknowledged") && !strings.Contains(first.Text, " was ") {
			detail = first.Text
		}
		loss += ": " + detail
	}
	return []string{acknowledged, loss}
}

// explainViolation tells what was wrong at event k.
func (t *Teller) explainViolation(text string, k sim.EventID) []string {
	return []string{text, "this happened at " + readable(t.timeOf(k))}
}

// acknowledger returns the node whose response completed an operation, or 0 if the client needed none.
func (t *Teller) acknowledger(op *sim.Op) engine.NodeID {
	trace := t.Recording.Trace()
	e := trace.Event(op.Return)
	if e.Kind == sim.KindReturn && e.Cause > 0 {
		e = trace.Event(e.Cause)
	}
	switch id := t.head.Global().IDs[max(0, e.Node)]; {
	case e.Node >= 0 && id != op.Client:
		return id
	case e.Kind == sim.KindRecv:
		return e.From
	}
	return 0
}

// overruled says which choices went against the protocol, or returns "" if none did.
func (t *Teller) overruled() string {
	var choices []string
	for _, d := range t.final.overruled {
		if choice := say.Sprintf("%v chose “%s” in its “%s” decision", d.Node, d.Option, d.Decision); !slices.Contains(choices, choice) {
			choices = append(choices, choice)
		}
	}
	if len(choices) == 0 {
		return ""
	}
	if len(choices) > choicesMax {
		choices = append(choices[:choicesMax-1], say.Sprintf("%d more choices were made", len(choices)-choicesMax+1))
	}
	return "Against the protocol, " + t.names.Replace(phrase.List(choices, "and")) + "."
}

// choicesMax is how many clauses overruled may have.
const choicesMax = 3

// caveat says which choices went against the protocol, and which bug or setting gave up a guarantee. It claims no cause: only a
// rerun can show one.
func (t *Teller) caveat() string {
	return strings.TrimSpace(t.overruled() + " " + t.settingCaveat())
}

// settingCaveat says which bug is switched on, or else which setting allows the violation.
func (t *Teller) settingCaveat() string {
	if bugs := sandbox.Bugs(&t.Script.Cluster); len(bugs) > 0 {
		if name := sandbox.SettingName(t.head.Protocol(), bugs[0].Name); name != "" {
			return "The setting “" + name + "” is switched on: " + bugs[0].Mistake + "."
		}
		return "The bug `" + bugs[0].Name + "` is switched on: " + bugs[0].Mistake + "."
	}
	f := t.final
	if len(f.Lapses) == 0 || f.Violated() || len(f.overruled) > 0 && !strings.Contains(f.Lapses[0].Because, "=") {
		return ""
	}
	if t.lostWithLaterDisk(&f.Lapses[0]) {
		return ""
	}
	if allowed := Waiver(t.Script, f.Lapses[0].Because); allowed != "" {
		return "This can happen with " + allowed + "."
	}
	return ""
}

// lostWithLaterDisk reports whether the card is about lost writes, and a disk was lost after a lapse. The setting that allows the lapse,
// such as an isolation level, may then have nothing to do with the loss.
func (t *Teller) lostWithLaterDisk(lapse *sim.Lapse) bool {
	worst := t.final.Worst()
	return worst != nil && worst.Kind == sim.LostWrites && slices.ContainsFunc(t.Recording.Actions(), func(a sim.Placed) bool {
		_, loses := a.Action.(sim.Lose)
		return loses && a.At.At > lapse.At
	})
}

func readable(t engine.Time) string { return engine.Duration(t).Rounded().Readable() }
