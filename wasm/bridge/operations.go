package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/schema"
)

const (
	judgeSteps = 200_000 // that a judge takes for one answer: some tens of milliseconds in a browser
	seenMax    = 12      // operations that a verdict names
)

// turns are the operations that the events of a run call and answer.
type turns struct {
	calls, answers map[sim.EventID][]*sim.Op
	summarizer     summarizer // whose messages are told in sums; nil where each is told
}

// turnsOf finds those of the events after one, up to another.
func (s *session) turnsOf(after, to sim.EventID) turns {
	t := turns{calls: map[sim.EventID][]*sim.Op{}, answers: map[sim.EventID][]*sim.Op{}}
	trace, ops := s.rec.Head().Trace(), s.rec.Head().Ops()
	for i := range ops {
		o := &ops[i]
		// One that waits for its client's turn was asked for in an action, and is not called yet.
		if o.Call > after && o.Call <= to && trace.Event(o.Call).Kind != sim.KindAction {
			t.calls[o.Call] = append(t.calls[o.Call], o)
		}
		if o.Return > after && o.Return <= to {
			t.answers[o.Return] = append(t.answers[o.Return], o)
		}
	}
	return t
}

// write writes what event k calls and answers.
func (t *turns) write(out *schema.RunEvent, k sim.EventID) {
	for _, o := range t.calls[k] {
		out.Calls = append(out.Calls, schema.OpTurn{Op: int(o.ID), Says: phrase.Call(o.In)})
	}
	for _, o := range t.answers[k] {
		out.Answers = append(out.Answers, schema.OpTurn{Op: int(o.ID), Says: phrase.Result(o.Out), Sort: sortOf(o)})
	}
}

// sortOf says of an answer that it was a no, or leaves open what was done; "" for any other.
func sortOf(o *sim.Op) string {
	switch {
	case o.Refused():
		return "no"
	case o.Unsure():
		return "unsure"
	}
	return ""
}

// A verdict is what is known of a history: it is judged anew only when it has changed.
type verdict struct {
	of    uint64           // a hash of the history's calls and answers; 0 before the first
	judge *history.Judging // at work; nil once the verdict stands
	found history.Finding
}

// clients returns whether some order of the operations explains every answer: as one more invariant, or, where that is not promised, as
// a measure.
func (s *session) clients(w *sim.World) *schema.Invariant {
	m := w.Protocol().Model
	out := &schema.Invariant{Name: linearizable.Name, Title: linearizable.Title, OK: true}
	ops, seen := w.History()
	s.judge(m, ops, seen)
	switch why, f := scenario.EmptyHistory(ops), &s.verdict.found; {
	case why != "":
		out.Unjudged, out.Says = true, why
	case s.verdict.judge != nil:
		out.Unjudged, out.Says = true, "checking "+counted(len(ops))
	case f.Verdict == history.Unknown:
		out.Unjudged, out.Says = true, f.Unjudged()
	case f.Verdict == history.Linearizable:
		out.Says = counted(len(ops))
	case f.Verdict == history.Not:
		out.OK, out.Says = false, "no valid ordering exists for these operations: "+lastSeen(f.Ops)
		if !m.Measured { // otherwise it is expected, and there is nothing to look into
			out.Event, out.Ops = new(ops[f.Answer].Return), opIDs(ops, f.Places)
		}
	}
	return out
}

// linearizable is how a page calls it; a scenario has a goal of that name.
var linearizable = struct{ Name, Title string }{"linearizable", "The history is linearizable"}

// judge goes on judging a history, or begins with it.
func (s *session) judge(m *engine.Model, ops []sim.Op, seen []history.Op) {
	sum := uint64(1)
	for _, o := range ops {
		sum = engine.Mix(engine.Mix(sum^uint64(o.Call)) ^ uint64(o.Return))
	}
	v := &s.verdict
	if sum != v.of {
		*v = verdict{of: sum, judge: history.BeginOrder(m, seen)}
	}
	if v.judge != nil && v.judge.Step(judgeSteps) {
		v.judge, v.found = nil, v.judge.Finding()
	}
}

// lastSeen prints the last of some operations.
func lastSeen(ops []history.Op) string {
	if n := len(ops) - seenMax; n > 0 {
		return say.Sprintf("%s; and %d earlier", history.Seen(ops[n:]), n)
	}
	return history.Seen(ops)
}

func counted(n int) string {
	if n == 1 {
		return "1 operation"
	}
	return say.Sprintf("%d operations", n)
}
