package kafka

import (
	"slices"
	"strconv"

	"quorumlab/protocols/internal/backlog"
)

func (r *Record) job() string {
	if r.Key == "" || r.Key == r.Value {
		return r.Value
	}
	return r.Value + " " + r.Key
}

func shareName(id groupID, partition int) string {
	return backlog.NameFor(string(id), "partition "+strconv.Itoa(partition))
}

// Backlog lists the records past each group's committed offsets, as far as this broker knows them. It makes the broker a [backlog.Holder].
func (n *broker) Backlog() (shares []backlog.Share) {
	for _, id := range n.groupIDs() {
		shares = append(shares, n.backlogOf(id)...)
	}
	return shares
}

func (n *broker) backlogOf(id groupID) (shares []backlog.Share) {
	for i := range n.replicas {
		r, committed := &n.replicas[i], n.commits.committed(id, i)
		s := backlog.Share{Name: shareName(id, i), First: min(max(0, committed), len(r.log)), Term: r.Leader.LeaderEpoch, Serves: r.Leader.ID == n.ID,
			Log: true, Committed: committed, Skips: n.Params.AutoOffsetReset != resetEarliest, Early: n.Params.Commit == commitBefore}
		for k := s.First; k < len(r.log); k++ {
			s.Jobs = append(s.Jobs, r.log[k].job())
		}
		shares = append(shares, s)
	}
	return shares
}

// Backlog lists the records that the consumer has fetched and not finished. It makes the consumer a [backlog.Holder].
func (n *consumer) Backlog() (shares []backlog.Share) {
	if n.phase < consuming && len(n.batch) == 0 {
		return nil
	}
	held := slices.Concat(n.batch, n.buffer)
	for _, c := range n.claims {
		s := backlog.Share{Name: shareName(n.groupIDOf(n.ID), c.Partition), First: c.Next}
		for i := range held {
			if x := &held[i]; x.Partition == c.Partition {
				s.First, s.Jobs = min(s.First, x.Offset), append(s.Jobs, x.Record.job())
			}
		}
		shares = append(shares, s)
	}
	return shares
}
