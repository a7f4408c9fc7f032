package atlas

import "quorumlab/protocols/engine"

// A mirror that has not responded within a step may respond in a later one. From then on, and after a restart, the alert service numbers
// its requests to that mirror and accepts only responses with the current number.
type (
	numberedEvaluate struct {
		Evaluate
		Round int `id:"true"`
	}
	numberedSignal struct {
		Signal
		Round int `id:"true"`
	}
)

func (numberedEvaluate) Kind() string { return "Evaluate" }
func (numberedSignal) Kind() string   { return "Signal" }

// rounds distinguishes current responses from stale ones.
type rounds struct {
	Round      int                      // counts steps; unique across restarts
	Restarted  bool                     // any mirror may owe a response to the previous incarnation
	Unanswered map[engine.NodeID]uint32 // by mirror: a bit for each rule that was sent without a number
	Numbered   map[engine.NodeID]bool
}

// next begins a step.
func (r *rounds) next() {
	r.Round++
	for mirror, rules := range r.Unanswered { // order: each is handled alone
		if rules != 0 {
			r.Numbered[mirror] = true
		}
	}
}

func (r *rounds) numbers(mirror engine.NodeID) bool { return r.Restarted || r.Numbered[mirror] }

// request returns the message to send to a mirror, numbered if necessary.
func (r *rounds) request(mirror engine.NodeID, e Evaluate) any {
	if r.numbers(mirror) {
		return numberedEvaluate{e, r.Round}
	}
	r.Unanswered[mirror] |= 1 << e.Rule
	return e
}

// answered reports whether an unnumbered response belongs to this step's request.
func (r *rounds) answered(mirror engine.NodeID, s Signal) bool {
	expected := r.Unanswered[mirror]&(1<<s.Rule) != 0
	r.Unanswered[mirror] &^= 1 << s.Rule
	return expected && !r.numbers(mirror)
}
