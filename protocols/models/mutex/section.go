package mutex

import (
	"cmp"
	"strconv"

	"quorumlab/protocols/engine"
)

// A request asks for the critical section. Requests are ordered by timestamp, then by node ID.
type request struct {
	Clock int
	Node  engine.NodeID
}

func (r request) compare(s request) int {
	return cmp.Or(cmp.Compare(r.Clock, s.Clock), cmp.Compare(r.Node, s.Node))
}

// A process is a node running either algorithm.
type process interface {
	engine.Node
	state() *section
	// awaited says why a waiting process does not enter, as a clause.
	awaited() string
}

// A section is the critical-section state that both algorithms keep for a process.
type section struct {
	clock   int
	op      engine.OpID // the pending Acquire, or 0
	mine    request     // the request made for op
	inside  bool
	entered int
}

func (s *section) state() *section { return s }

// begin starts an Acquire and timestamps its request.
func (s *section) begin(id engine.NodeID, op engine.OpID) {
	s.clock++
	s.op, s.mine = op, request{s.clock, id}
}

func (s *section) enter(hold engine.Duration, out *engine.Out) {
	if s.entered == 0 { // later entries are routine
		out.Chapter("% gets the lock", s.mine.Node)
	}
	s.inside = true
	s.entered++
	out.SetTimer(leave{}, hold)
}

// end completes the Acquire.
func (s *section) end(out *engine.Out) {
	out.Return(s.op, Done{s.mine.Clock})
	s.op = 0
}

// view draws the process's status and how many replies it has.
func (s *section) view(v *engine.View, replies, others int) {
	switch {
	case s.inside:
		v.Status("inside")
		v.Locked()
	case s.op != 0:
		v.Status("waiting")
		v.Tally("% of % replies", replies, others)
	default:
		v.Status("idle")
	}
	v.Field("logical clock", s.clock)
	v.Field("times entered", s.entered)
}

// show draws the requests in the given order.
func (s *section) show(v *engine.View, requests []request) {
	row := v.Row("requests")
	for _, r := range requests {
		mark := engine.Unmarked
		if s.inside && r == s.mine {
			mark = engine.LockedBy
		}
		row.Cell(r.Node.String()+" at "+strconv.Itoa(r.Clock), 0, mark)
	}
}
