package kafka

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Record is an entry in a partition; its offset is its index in the log. Producer and Sequence identify it for deduplication, and are 0
// without idempotence.
type Record struct {
	LeaderEpoch int
	Key, Value  string
	Number      int // its position among all of its producer's sends, used to detect reordering
	Producer    int
	Sequence    int
}

// A replica is one broker's copy of a partition.
type replica struct {
	Partition          // the latest state from the controller
	log       []Record `canon:"append-only"` // persisted
	hw        int      // the high watermark: every in-sync replica has the records below it; persisted

	leaderState      // set only on the leader
	backingOff  bool // a follower is backing off after a fetch error
}

// end returns the largest epoch in the log that is at most epoch (0 if none), and the offset at which it ends.
func (r *replica) end(epoch int) (of, end int) {
	for high := len(r.log); end < high; { // slices.BinarySearchFunc would copy a record for each comparison
		if middle := (end + high) / 2; r.log[middle].LeaderEpoch > epoch {
			high = middle
		} else {
			end = middle + 1
		}
	}
	if end > 0 {
		of = r.log[end-1].LeaderEpoch
	}
	return of, end
}

// epoch returns the leader epoch of the last record, or 0 if the log is empty.
func (r *replica) epoch() int {
	if len(r.log) == 0 {
		return 0
	}
	return r.log[len(r.log)-1].LeaderEpoch
}

// last returns the offset of a producer's last record, or −1.
func (r *replica) last(producer int) int {
	for i := len(r.log) - 1; i >= 0; i-- {
		if r.log[i].Producer == producer {
			return i
		}
	}
	return -1
}

const diskPartitions = "partitions"

func logOf(partition int) string { return "log " + strconv.Itoa(partition) }
func hwOf(partition int) string  { return "hw " + strconv.Itoa(partition) }

// append adds records to the log of partition i.
func (n *broker) append(i int, records []Record, out *engine.Out) {
	r := n.at(i)
	for k := range records {
		out.Append(logOf(i), records[k])
	}
	r.log = append(r.log, records...)
}

// truncate discards the records of partition i from offset to onward.
func (n *broker) truncate(i, to int, out *engine.Out) {
	r := n.at(i)
	if to >= len(r.log) {
		return
	}
	out.Chapter("% truncates", n.ID)
	out.Note("% truncates its log for % to offset %, discarding %.", n.ID, nameOf(i), to, say.Count(len(r.log)-to, "record", "records"))
	r.log = r.log[:to:to] // an in-flight fetch response may share the discarded tail
	out.Truncate(logOf(i), to)
	if r.hw > to {
		r.hw = to
		out.Persist(hwOf(i), to)
	}
}

// raiseHW moves the high watermark forward, never back, and reports whether it moved.
func (n *broker) raiseHW(i, to int, out *engine.Out) bool {
	r := n.at(i)
	if to <= r.hw {
		return false
	}
	r.hw = to
	out.Persist(hwOf(i), to)
	return true
}
