package roleplay

import (
	"math"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A choice is a question that came up in a run, and what became of it.
type choice struct {
	Turn
	key    key
	answer int           // its index among the deal's answers, or -1
	picked *engine.Offer // nil if the protocol decided

	event  sim.EventID
	action int          // the number of actions before the step, or before the action that caused it
	before sim.Position // where a decide action belongs
}

// An unasked question is one that the protocol decided because its seat had reached a limit.
type unasked struct {
	event      sim.EventID
	label, why string
}

// A key identifies a question across runs whose questions have different numbers.
type key struct {
	seat            int
	decision, about string
	repeat          int
}

func (c *choice) unsafe() bool { return c.picked != nil && c.picked.Did != "" }

// A chooser sets what is picked for a question, or reports that the run waits for it.
type chooser func(c *choice) (waits bool)

// A run is one pass through a round's scenario.
type run struct {
	roleplay *engine.Roleplay
	rec      *sim.Recording
	choose   chooser
	stepping engine.NodeID
	checker  *checker
	unasked  []unasked

	choices []*choice
	open    *choice // the question at which it stopped; nil if it ended
	nodes   []Node  // each seat's data at that point, without messages
}

// perform plays a script until choose waits, an invariant is violated or the lines end.
func perform(script *scenario.Script, choose chooser) (*run, error) {
	live, err := script.Play()
	if err != nil {
		return nil, err
	}
	r := &run{roleplay: script.Cluster.Protocol.Roleplay, rec: live.Runner().Recording(), choose: choose}
	r.checker = newChecker(r.roleplay.Checks)
	w := r.rec.Head()
	w.Hook(&sim.Hooks{
		Before: func(slot int, _ engine.Input, _ engine.Node, _ engine.Rand, _ []byte) {
			r.stepping = w.Global().IDs[slot]
		},
		After: func(int, engine.Input, engine.Node, *engine.Out) { r.checker.check(w) },
		Ask:   r.ask,
	})
	for live.Playing() && r.open == nil && w.Ending() == nil {
		asked := len(r.choices)
		live.Step(sim.Position{At: math.MaxInt64 / 2})
		for _, c := range r.choices[asked:] {
			if actions := r.rec.Actions(); c.action < len(actions) { // the step was part of an action, such as deliver
				c.before = actions[c.action].At
			}
		}
	}
	w.Hook(nil)
	if e := w.Ending(); r.open == nil && e != nil && (e.Reason != sim.Violation || e.Name == "engine") {
		return nil, say.Errorf("the round failed: %s", e.Text)
	}
	return r, nil
}

// ask makes one decision of the node that is taking a step.
func (r *run) ask(q *engine.Question) string {
	seat := r.seatOf(r.stepping)
	if r.open != nil || seat < 0 || q.Text == "" {
		return q.Own
	}
	k, asked := key{seat: seat, decision: q.Decision.Name, about: q.About}, 0
	for _, c := range r.choices {
		if c.Seat == seat {
			asked++
		}
		if c.key == k {
			k.repeat++
		}
	}
	w := r.rec.Head()
	if asked >= questionsMax || k.repeat >= repeatsMax {
		why := engine.Sprint("a player gets the same question at most % times", repeatsMax)
		if asked >= questionsMax {
			why = engine.Sprint("a player gets at most % questions in a round", questionsMax)
		}
		r.unasked = append(r.unasked, unasked{w.Count(), q.Offered(q.Own).Label, why})
		return q.Own
	}
	c := &choice{Turn: Turn{q, len(r.choices), seat}, key: k, answer: -1, event: w.Count(), action: len(r.rec.Actions()), before: w.Position()}
	c.before.Place-- // the queue has already counted this step
	r.choices = append(r.choices, c)
	if r.choose(c) {
		r.open, r.nodes = c, r.sheets()
	}
	if c.picked == nil {
		return q.Own
	}
	return c.picked.Option
}

// seatOf returns a node's seat, or -1.
func (r *run) seatOf(id engine.NodeID) int {
	return slices.IndexFunc(r.roleplay.Seats, func(s engine.Seat) bool { return s.Node == id })
}

// sheets describes each seat's node as it is now.
func (r *run) sheets() []Node {
	w, nodes := r.rec.Head(), make([]Node, len(r.roleplay.Seats))
	for slot, id := range w.Global().IDs {
		if seat := r.seatOf(id); seat >= 0 {
			nodes[seat] = Node{Seat: seat, Down: w.NodeAt(slot).Engine == nil}
			r.roleplay.Knows(w.LastEngine(slot), &nodes[seat].Sheet)
		}
	}
	return nodes
}

// violations returns the guaranteed invariants that are false at the end, with the one that ended the run first, and then
// the checks that have failed.
func (r *run) violations() []Violation {
	w := r.rec.Head()
	e := w.Ending()
	if e == nil {
		return slices.Clone(r.checker.failed)
	}
	all := []Violation{{Name: e.Name, Text: e.Text}}
	for _, s := range w.Judge() {
		switch {
		case s.Name == e.Name:
			all[0].Title = s.Title
		case s.Err != nil && s.Because == "":
			all = append(all, Violation{s.Name, s.Title, s.Err.Error()})
		}
	}
	for _, v := range r.checker.failed {
		if !includes(all, v.Name) {
			all = append(all, v)
		}
	}
	return all
}

// says words the message, timer or command whose bytes are in the trace.
func (r *run) says(self, peer engine.NodeID, off, n uint32) engine.Wording {
	body, _, err := r.rec.Head().Table().Load(r.rec.Trace().Bytes(off, n))
	if err != nil {
		return engine.Wording{}
	}
	return r.roleplay.Says(self, peer, body)
}

// idOf returns the node of an event, or 0.
func (r *run) idOf(e *sim.Event) engine.NodeID {
	if e.Node < 0 {
		return 0
	}
	return r.rec.Head().Global().IDs[e.Node]
}

// events calls visit for each event up to the open question, or to the end. line is empty unless the event is an action.
func (r *run) events(visit func(id sim.EventID, e *sim.Event, line string)) {
	trace, last := r.rec.Trace(), r.rec.Head().Count()
	if r.open != nil {
		last = r.open.event
	}
	for id := sim.EventID(1); id <= last; id++ {
		e, line := trace.Event(id), ""
		if e.Kind == sim.KindAction {
			line = string(trace.Bytes(e.Off, e.Len))
		}
		visit(id, e, line)
	}
}

// roleOf returns a node's role, or nil if the cluster has no such node.
func (r *run) roleOf(id engine.NodeID) *engine.Role {
	n, _ := r.rec.Head().Node(id)
	return n.Role
}
