package stagetest

import (
	"math/rand/v2"
	"slices"
	"unicode/utf8"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// WithMoreFaults returns a copy of a protocol in which [PlayRandom] also draws pauses, partitions and cut links.
func WithMoreFaults(p *engine.Protocol) *engine.Protocol {
	protocol, box := *p, *p.Sandbox
	protocol.Sandbox = &box
	box.Incidents = append(slices.Clone(box.Incidents), engine.Incident{Title: "pause", Lines: pause(box.Settle)},
		engine.Incident{Title: "partition", Lines: partition}, engine.Incident{Title: "cut", Lines: cut})
	return &protocol
}

// OnEndCard restricts a check to the end cards that the engine words itself. It first checks their title's length and their steps.
func OnEndCard(check func(*Run)) func(*Run) {
	return func(r *Run) {
		if r.Settled && (r.Title != "" || len(r.Violations) == 0) { // the page has general words for a violation
			checkForm(r)
			check(r)
		}
	}
}

func checkForm(r *Run) {
	if n := utf8.RuneCountInString(r.Title); n == 0 || n >= 80 || len(r.Why) < 2 || len(r.Why) > 4 {
		r.Errorf("a title of %d characters and %d steps; expected 1 to 79, and 2 to 4 before the page adds the faults", n, len(r.Why))
	}
	for i, why := range r.Why {
		if slices.ContainsFunc(r.Why[:i], func(o engine.Reason) bool { return o.Moment.Event == why.Moment.Event && o.Text == why.Text }) {
			r.Errorf("step %d is repeated", i+1)
		}
	}
}

// shuffled returns the running servers, in an order that depends on the moment.
func shuffled(s *engine.Snapshot) ([]engine.NodeID, *rand.Rand) {
	random := rand.New(rand.NewPCG(uint64(s.Now), 0))
	ids := s.Select(func(m engine.Member) bool { return !m.Outside && !m.Down && !m.Paused })
	random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	return ids, random
}

// pause stops a server for a third of the time to settle, or for good.
func pause(settle engine.Duration) func(*engine.Snapshot) []string {
	return func(s *engine.Snapshot) []string {
		ids, random := shuffled(s)
		if len(ids) == 0 {
			return nil
		}
		return []string{"pause " + ids[0].String() + [...]string{"", " for=" + (settle / 3).Rounded().String()}[random.IntN(2)]}
	}
}

func partition(s *engine.Snapshot) []string {
	ids, random := shuffled(s)
	if len(ids) < 2 {
		return nil
	}
	at := 1 + random.IntN(len(ids)-1)
	line := engine.AppendIDs([]byte("partition "), ids[:at], ' ')
	return []string{string(engine.AppendIDs(append(line, " | "...), ids[at:], ' '))}
}

func cut(s *engine.Snapshot) []string {
	if ids, _ := shuffled(s); len(ids) > 1 {
		return []string{engine.Sprint("cut % % both=true", ids[0], ids[1])}
	}
	return nil
}

// Reachable returns the servers with which a node can exchange messages at the end of a run, including itself. It asks the
// simulator, and not the run's past as an answer does.
func (r *Run) Reachable(from engine.NodeID) []engine.NodeID {
	links := r.Recording.Head().Links()
	return r.Select(func(m engine.Member) bool {
		return !m.Outside && !m.Down && !m.Paused && !r.Member(from).Down && !r.Member(from).Paused &&
			!slices.ContainsFunc(links, func(l sim.LinkView) bool {
				return l.State == sim.LinkCut && (l.From == from && l.To == m.ID || l.From == m.ID && l.To == from)
			})
	})
}

// Later returns the snapshot of a copy of a run that goes on for a while, after some more actions.
func (r *Run) Later(d engine.Duration, lines ...string) *engine.Snapshot {
	rec, err := r.Recording.Fork(r.Recording.Head().Count())
	if err != nil {
		r.Errorf("%v", err)
		return &r.Snapshot
	}
	Press(r.t, rec, engine.Incident{Title: "later", Lines: func(*engine.Snapshot) []string { return lines }}, 0)
	rec.Run(r.Recording.Head().Now() + engine.Time(d))
	return rec.Head().Snapshot(nil)
}
