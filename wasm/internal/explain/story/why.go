package story

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/faults"
	"quorumlab/wasm/internal/explain/phrase"
)

const (
	stepsMin = 3
	stepsMax = 4
)

// A Step is one of the causal steps that lead to an outcome.
type Step struct {
	Event sim.EventID
	At    engine.Time
	Text  string
	Pins  []engine.End

	ofAction bool // if its event is an action's, it is about that action, and not about a state that begins there
	worded   bool // the text is an engine's own
}

// declaredSteps turns an engine's reasons into steps.
func (t *Teller) declaredSteps(reasons []engine.Reason, onsets []onset) (steps []Step) {
	for _, r := range reasons {
		k := min(sim.EventID(r.Moment.Event), t.Last)
		if r.Moment.Event < 0 {
			if len(onsets) == 0 {
				continue
			}
			k = onsets[0].event
		}
		step := t.stepAt(k, r.Text)
		step.worded = r.Text != ""
		step.ofAction = !step.worded || t.isAction(r.Moment)
		if k == t.Last { // the present is the end of the run, which may be long after its last event
			step.At = max(step.At, min(r.Moment.At, t.Until))
		}
		if len(r.Pins) > 0 {
			step.Pins = r.Pins
		}
		steps = append(steps, step)
	}
	return inOrder(steps)
}

// isAction reports whether a moment is an action, or a node's step that one can trigger. The present, or the onset of harm, only
// shares its event with one.
func (t *Teller) isAction(m engine.Moment) bool {
	if m.Event <= 0 || sim.EventID(m.Event) > t.Last {
		return false
	}
	e := t.Recording.Trace().Event(sim.EventID(m.Event))
	return e.Kind == sim.KindAction && m.Text == t.lineAt(e) || isTriggered(e) && m.Node != 0
}

// generalSteps explains an outcome without knowing the protocol: the turning points since the last fault before its key event, and then
// the steps that show what is wrong.
func (t *Teller) generalSteps(key sim.EventID, chapters []Chapter, wrong []Step) []Step {
	steps, from, room := wrong, sim.EventID(0), stepsMax
	if len(wrong) > 0 { // a chapter need not be a cause of the harm, so it only fills up
		room = stepsMin
	}
	changes := t.inquiry().run.Changes
	for i := len(changes) - 1; i >= 0 && from == 0; i-- {
		if c := &changes[i]; !c.Repair && c.Command == nil && c.At <= t.timeOf(key) {
			from = t.eventOf(c)
			room--
		}
	}
	for i := len(chapters) - 1; i > 0 && len(steps) < room; i-- {
		c := &chapters[i]
		taken := slices.ContainsFunc(steps, func(s Step) bool { return s.At == c.At })
		if c.Event > from && c.Event <= key && !taken {
			step := t.stepAt(c.Event, c.Title)
			step.ofAction = c.Icon != ""
			steps = append(steps, step)
		}
	}
	return inOrder(steps)
}

// harmSteps returns the steps that show the first case of a kind of harm.
func (t *Teller) harmSteps(h *sim.HarmCount, onset sim.EventID) []Step {
	first := h.Found[0]
	if h.Kind != sim.LostWrites || first.Op == 0 || t.head.Ops()[first.Op-1].Open() || t.head.Protocol().System != nil {
		return []Step{t.stepAt(onset, first.Text)}
	}
	op := &t.head.Ops()[first.Op-1]
	return []Step{
		t.stepAt(op.Return, op.Client.String()+"'s "+phrase.Brief(op.In)+" is acknowledged"),
		t.stepAt(max(op.Return, t.lossOf(op.ID, true)), "the write is lost"),
	}
}

// stepAt returns a step that is pinned to the node of its event. Without a text, it describes the event.
func (t *Teller) stepAt(k sim.EventID, text string) Step {
	step, e := Step{Event: k, At: t.timeOf(k)}, t.Recording.Trace().Event(max(1, k))
	if e.Node >= 0 {
		step.Pins = []engine.End{engine.At(t.head.Global().IDs[e.Node])}
	} else if e.Kind == sim.KindAction {
		if ids := phrase.NodesIn(string(t.Recording.Trace().Bytes(e.Off, e.Len))); len(ids) > 0 {
			step.Pins = []engine.End{engine.End(ids[0])}
		}
	}
	if text == "" {
		text = t.describe(k)
	}
	step.Text = phrase.Sentence(t.names.Replace(engine.Plain(text)))
	return step
}

// describe says what happens at an event. An action is told as the fault, repair or incident that it belongs to, or else with the others
// of its moment.
func (t *Teller) describe(k sim.EventID) string {
	switch c, whole := t.changeAt(t.inquiry().run, k); {
	case c != nil && c.At == t.timeOf(k):
		return faults.Describe([]*faults.Change{c})
	case c != nil && whole:
		return t.describeMoment(k) + ", as set up at " + readable(c.At)
	}
	return t.describeMoment(k)
}

func (t *Teller) describeMoment(k sim.EventID) string {
	for i := range t.scan.candidates {
		if c := &t.scan.candidates[i]; slices.Contains(c.events, k) {
			if c.describeActions(t.Last); c.Title != "" {
				return strings.TrimSuffix(c.Caption, ".")
			}
		}
	}
	return t.eventTitle(k)
}

// unpinRemoved takes the pins off the nodes that have been removed, since the stage no longer shows them.
func (t *Teller) unpinRemoved(steps []Step) {
	w := t.seek(t.Last)
	for i := range steps {
		steps[i].Pins = slices.DeleteFunc(slices.Clone(steps[i].Pins), func(pin engine.End) bool {
			name, _, _ := strings.Cut(strings.ReplaceAll(string(pin), "#", "/"), "/")
			id, _ := engine.ParseID(name)
			node, exists := w.Node(id)
			return exists && node.Flags&sim.FlagRemoved != 0
		})
	}
}

func (s *Step) after(other *Step) bool {
	return s.Event > other.Event || s.Event == other.Event && s.At > other.At
}

func inOrder(steps []Step) []Step {
	for i := 1; i < len(steps); i++ {
		for j := i; j > 0 && steps[j-1].after(&steps[j]); j-- {
			steps[j-1], steps[j] = steps[j], steps[j-1]
		}
	}
	return steps
}
