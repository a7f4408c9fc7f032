// Package ringanswer has what the answers of stores with a hash ring and hinted handoff share.
package ringanswer

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/internal/storecard"
	"quorumlab/protocols/kit/hashring"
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

// Add adds backlogs, unless their holder's disk is lost.
func (h *Hints) Add(s *storeanswer.Store, backlogs ...keystage.Backlog) {
	for _, b := range backlogs {
		if !storecard.Wiped(&s.Snapshot, b.Holder) {
			h.Backlogs = append(h.Backlogs, b)
		}
	}
}

// Total returns the number of hints.
func (h *Hints) Total() (total int) {
	for _, b := range h.Backlogs {
		total += b.Count
	}
	return total
}

// Kept returns the backlogs whose holders are running.
func (h *Hints) Kept(s *storeanswer.Store) []keystage.Backlog {
	return slices.DeleteFunc(slices.Clone(h.Backlogs), func(b keystage.Backlog) bool { return !cause.Runs(&s.Snapshot, b.Holder) })
}

// Began returns the number of the event at which the latest handoff began to matter, or 0. A card tells the more recent of two stories.
func (h *Hints) Began(s *storeanswer.Store) int64 {
	latest := h.Delivered.Last(nil).Event
	for _, b := range h.Backlogs {
		latest = max(latest, cause.FellSilent(s.Past, b.Holder, b.For, s.Past.Present()).Event)
	}
	return latest
}

// Available concludes that a leaderless store is serving its clients, and says what became of the writes that a replica missed.
// replicas are those of the key in use.
func Available(s *storeanswer.Store, replicas []engine.NodeID, h *Hints) {
	if s.Clients.Acknowledged == 0 {
		return
	}
	kept := h.Kept(s)
	absent := slices.DeleteFunc(slices.Clone(replicas), func(id engine.NodeID) bool { return cause.Absence(&s.Snapshot, id) == "" })
	wasHit := func(m engine.Moment) bool {
		return s.Past.Actions().Before(m).Last(func(x engine.Moment) bool { return cause.IsFault(x) && cause.Concerns(x, m.Node) }).Happened()
	}
	delivered := cmp.Or(h.Delivered.Last(wasHit), h.Delivered.Last(nil))
	isOwed := slices.ContainsFunc(h.Backlogs, func(b keystage.Backlog) bool { return b.For == delivered.Node })
	switch {
	case len(kept) > 0:
		explainBacklog(s, h, kept)
	case len(absent) > 0:
		s.Conclude(engine.Good, "Available", "Requests succeed without %", prose.Nodes(absent))
	case delivered.Happened() && cause.Runs(&s.Snapshot, delivered.Node) && !isOwed:
		// A newer write may have arrived first, so the hints get no credit for the data.
		s.Conclude(engine.Good, "Caught up", "% has caught up, and hinted handoff is complete", delivered.Node)
		s.Because(delivered, "", "% receives from % the writes that were kept for it", delivered.Node, delivered.Peer)
	case s.Recovered():
		return
	default:
		s.Conclude(engine.Good, "Consistent", "No read has missed an acknowledged write")
	}
	s.Cost()
	s.BecauseServing()
}

// explainBacklog tells of the hints for the first backlog's replica.
func explainBacklog(s *storeanswer.Store, h *Hints, backlogs []keystage.Backlog) {
	var holders []engine.NodeID
	target, count := backlogs[0].For, 0
	for _, b := range backlogs {
		if b.For == target {
			holders, count = append(holders, b.Holder), count+b.Count
		}
	}
	kept, keepers := say.Count(count, h.One, h.Many), prose.NodesThat(slices.Compact(holders), "keeps", "keep")
	s.Conclude(engine.Good, "Hinted handoff", "Requests succeed, while % % for %", keepers, kept, target)
	if obstacle := s.Obstacles(holders[0], target); obstacle != "" {
		s.Because(s.Past.Present(), engine.AtName("hints"), "%, so hinted handoff can't deliver yet", obstacle)
	} else {
		s.Because(s.Past.Present(), engine.AtName("hints"), "Hinted handoff has yet to deliver % to %", kept, target)
	}
}
