package main

import (
	"maps"
	"slices"
)

const offByOne = "off-by-one"

// noOffset is the committed offset of a key that has no commit.
const noOffset = -1

// A broker keeps all its state in the lin-kv service, so any node can serve any request, even after a crash. A whole log
// is one value, which suits only short logs: by default, Maelstrom sends at most 16 messages to a key.
type broker struct {
	node      *node
	bug       string
	logs      kv[[]int] // at "log/KEY"; a message's offset is its index
	committed kv[int]   // at "committed/KEY"; it never decreases
}

// kafka serves append-only logs (challenges 5a to 5c).
func kafka(n *node, bug string) {
	b := &broker{
		node:      n,
		bug:       bug,
		logs:      kv[[]int]{node: n, service: "lin-kv", initial: []int{}},
		committed: kv[int]{node: n, service: "lin-kv", initial: noOffset},
	}
	handle(n, "send", b.send)
	handle(n, "poll", b.poll)
	handle(n, "commit_offsets", b.commitOffsets)
	handle(n, "list_committed_offsets", b.listCommittedOffsets)
}

type sendRequest struct {
	Key string
	Msg int
}

type offsetsRequest struct{ Offsets map[string]int }

func (r offsetsRequest) keys() []string { return slices.Sorted(maps.Keys(r.Offsets)) }

func (b *broker) send(r sendRequest) (fields, error) {
	for {
		log, err := b.logs.read("log/" + r.Key)
		if err != nil {
			return nil, err
		}
		longer := append(slices.Clone(log), r.Msg)
		if b.bug == noCAS {
			err = b.logs.write("log/"+r.Key, longer) // two sends can read the same log, and take the same offset
		} else {
			err = b.logs.cas("log/"+r.Key, log, longer)
		}
		// Retry only after a definite failure. After a timeout, the message may be in the log already.
		if !hasCode(err, codePreconditionFailed) {
			return fields{"offset": len(log)}, err
		}
	}
}

func (b *broker) poll(r offsetsRequest) (fields, error) {
	msgs := map[string][][2]int{} // pairs of an offset and its message
	err := b.node.forEach(r.keys(), func(key string) error {
		log, err := b.logs.read("log/" + key)
		if err != nil {
			return err
		}
		first := r.Offsets[key]
		if b.bug == offByOne {
			first++ // the request names the first offset that the client wants, not the last that it has
		}
		for offset, msg := range log {
			if offset >= first {
				msgs[key] = append(msgs[key], [2]int{offset, msg})
			}
		}
		return nil
	})
	return fields{"msgs": msgs}, err
}

func (b *broker) commitOffsets(r offsetsRequest) (fields, error) {
	return nil, b.node.forEach(r.keys(), func(key string) error {
		for {
			current, err := b.committed.read("committed/" + key)
			if err != nil || current >= r.Offsets[key] {
				return err
			}
			err = b.committed.cas("committed/"+key, current, r.Offsets[key])
			if !hasCode(err, codePreconditionFailed) {
				return err
			}
		}
	})
}

func (b *broker) listCommittedOffsets(r struct{ Keys []string }) (fields, error) {
	offsets := map[string]int{}
	err := b.node.forEach(r.Keys, func(key string) error {
		offset, err := b.committed.read("committed/" + key)
		if offset != noOffset {
			offsets[key] = offset
		}
		return err
	})
	return fields{"offsets": offsets}, err
}
