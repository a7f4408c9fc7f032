// Package ringanswer has what the answers of stores with a hash ring and hinted handoff share.
package ringanswer

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/hashring"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
)

// CountShare adds a counter for the largest part of a ring that one node owns.
func CountShare(s *storeanswer.Store, ring hashring.Ring) {
	var largest engine.PerMillion
	for _, m := range s.Members {
		largest = max(largest, ring.Share(m.ID))
	}
	s.Count("Largest share", "%", say.Sprintf("%d%%", int(largest+5_000)/10_000)).Noting("of the ring on one node")
}

// Hints are the writes that nodes keep for unreachable replicas.
type Hints struct {
	One, Many string // what the store calls them
	Backlogs  []keystage.Backlog
	Delivered engine.Moments // at the replicas
}

// Total returns their number.
func (h *Hints) Total() (total int) {
	for _, b := range h.Backlogs {
		total += b.Count
	}
	return total
}

// Available concludes that a leaderless store is serving its clients, and says what became of the writes that a replica missed. role
// is the replicas'.
func Available(s *storeanswer.Store, role string, h *Hints) {
	if s.Clients.Acknowledged == 0 {
		return
	}
	delivered, down := h.Delivered.From(s.Fault).Last(nil), s.Down(role)
	switch {
	case len(h.Backlogs) > 0:
		var holders []engine.NodeID
		target, count := h.Backlogs[0].For, 0
		for _, b := range h.Backlogs {
			if b.For == target {
				holders, count = append(holders, b.Holder), count+b.Count
			}
		}
		s.BecauseOf(s.FaultOf(target))
		kept := say.Count(count, h.One, h.Many)
		s.Conclude(engine.Good, "Available", "Requests succeed, while % % for %", prose.NodesThat(slices.Compact(holders), "keeps", "keep"), kept, target)
		s.Because(s.Past.Present(), engine.AtName("hints"), "Hinted handoff will deliver % to % when it can be reached", kept, target)
	case len(down) > 0:
		s.Conclude(engine.Good, "Available", "Requests succeed without %", prose.Nodes(down))
		s.BecauseOf(s.FaultOf(down[0]))
	case s.Fault.Happened() && delivered.Happened():
		s.Conclude(engine.Good, "Recovered", "% has caught up through hinted handoff", delivered.Node)
		missed := s.Past.Actions().Before(delivered).Last(func(m engine.Moment) bool {
			return engine.IsFault(m) && slices.Contains(cause.Nodes(m), delivered.Node)
		})
		s.BecauseOf(cmp.Or(missed, s.Fault))
		s.Because(delivered, "", "% receives from % what it had missed", delivered.Node, delivered.Peer)
	default:
		s.Conclude(engine.Good, "Consistent", "No read has missed an acknowledged write")
		s.BecauseOf(s.Fault)
		s.BecauseOf(s.Repair())
	}
	s.Cost()
	s.BecauseServing()
}
