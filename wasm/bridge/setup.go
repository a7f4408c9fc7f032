package bridge

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// setup returns how many of the first actions of the branch shown make up its workload. All are at time 0: the lines of the protocol's
// sandbox, and whatever comes before a load.
func (s *session) setup() (n int) {
	for i, a := range s.rec.Actions() {
		if a.At.At > 0 {
			break
		}
		if _, loads := a.Action.(sim.Load); loads || n == i && slices.Contains(s.sandboxLines, sim.Line(a.Action)) {
			n = i + 1
		}
	}
	return n
}

// afterSetup returns event k, or the setup's last event if that is later. Acting discards what follows, so a reader who has gone back to
// the start would otherwise get a cluster with nothing to do. A challenge has its own first moment.
func (s *session) afterSetup(k sim.EventID) sim.EventID {
	if s.challenge != nil {
		return k
	}
	for n := s.setup(); n > 0 && k < s.rec.Head().Count() && s.rec.PositionOf(k).At == 0; k++ {
		w, err := s.rec.Seek(k)
		if err != nil {
			break // the caller's own seek reports it
		}
		if w.Actions() >= n {
			break
		}
	}
	return k
}

// sandboxLines returns the action lines of a protocol's sandbox.
func sandboxLines(p *engine.Protocol) (lines []string) {
	if p.Sandbox == nil {
		return nil
	}
	own, err := scenario.Parse(p.Sandbox.Scenario, func(string) *engine.Protocol { return p })
	if err != nil {
		return nil // opening the sandbox reports it
	}
	for _, it := range own.Branches[0].Items {
		if act, ok := it.Do.(scenario.Act); ok {
			lines = append(lines, sim.Line(act.Action))
		}
	}
	return lines
}
