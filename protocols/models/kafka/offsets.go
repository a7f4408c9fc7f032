package kafka

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// commit appends offsets to __consumer_offsets. The response waits until the ISR has them.
func (n *broker) commit(g *group, from engine.NodeID, e OffsetCommit, out *engine.Out) {
	if _, refused := n.validateMember(g, e.Member, e.Generation); refused != "" {
		out.Note("% rejects %'s offset commit with %.", n.ID, from, string(refused))
		out.Send(from, OffsetCommitResponse{refused})
		return
	}
	r := &n.commits
	records := make([]Record, len(e.Offsets))
	for i, o := range e.Offsets {
		records[i] = Record{LeaderEpoch: r.Leader.LeaderEpoch, Key: offsetKey(g.id, o.Partition), Value: strconv.Itoa(o.Offset)}
	}
	n.append(offsetsPartition, records, out)
	r.pendingAcks = append(slices.Clip(r.pendingAcks), pendingAck{from, OffsetCommitResponse{}, len(r.log)})
	n.appended(offsetsPartition, out)
}

// committed responds to OffsetFetch with each partition's committed offset, or −1.
func (n *broker) committed(g *group, from engine.NodeID, out *engine.Out) {
	if !n.coordinates() {
		out.Send(from, OffsetFetchResponse{Error: notCoordinator})
		return
	}
	offsets := make([]int, len(n.replicas))
	for p := range offsets {
		offsets[p] = n.commits.committed(g.id, p)
	}
	out.Send(from, OffsetFetchResponse{Offsets: offsets})
}

func offsetKey(id groupID, partition int) string { return id.scope() + strconv.Itoa(partition) }

// committed returns a group's last committed offset in a partition, or −1. A new coordinator reads the whole log that it inherited,
// because its high watermark may trail its predecessor's.
func (r *replica) committed(id groupID, partition int) int {
	key := offsetKey(id, partition)
	for _, x := range slices.Backward(r.log[:max(r.hw, r.epochStart)]) {
		if x.Key == key {
			offset, _ := strconv.Atoi(x.Value)
			return offset
		}
	}
	return -1
}
