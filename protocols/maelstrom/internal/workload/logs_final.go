package workload

import (
	"maps"
	"slices"
	"time"

	"quorumlab/protocols/internal/trace"
)

const (
	// Maelstrom's final polls ask for every key at once, and get 10 s in all. These ask for a few keys at a time, and give up only
	// after 10 s without progress, so that a slow node is not reported as losing messages.
	finalKeysMax  = 32
	finalPause    = 200 * time.Millisecond
	finalPatience = 10 * time.Second
)

// final reads every log from its start, and then some committed offsets, once on each node.
func (l *logs) final(c Client, done func()) {
	if c.Index() >= l.nodes {
		done()
		return
	}
	c.NewSession()
	r := &finalReader{client: c, ends: l.ends, behind: slices.Sorted(maps.Keys(l.ends)), positions: offsets{}}
	r.done = func() { l.listBusiest(c, done) }
	r.startRound()
}

// listBusiest asks for the committed offsets of the keys with the most commits. Assignments alone would often miss a wrong one, because
// they are rare and ask for keys that are new.
func (l *logs) listBusiest(c Client, done func()) {
	names := slices.Sorted(maps.Keys(l.commits))
	slices.SortStableFunc(names, func(a, b string) int { return l.commits[b] - l.commits[a] })
	var keys []any
	for _, name := range names[:min(len(names), recentMax)] {
		keys = append(keys, name)
	}
	if len(keys) == 0 {
		done()
		return
	}
	c.Call(trace.Object{"type": "list_committed_offsets", "keys": keys}, func(trace.Op) { done() })
}

// A finalReader polls in rounds. A round asks for each key that it has not read to its end, until the key makes no progress.
type finalReader struct {
	client    Client
	ends      offsets
	positions offsets
	round     []string      // the keys that this round has yet to ask for
	behind    []string      // the keys for the next round
	waited    time.Duration // since the last progress
	done      func()
}

func (r *finalReader) startRound() {
	r.round, r.behind = r.behind, nil
	r.poll()
}

func (r *finalReader) poll() {
	finished := len(r.round)+len(r.behind) == 0
	switch {
	case finished || r.waited >= finalPatience:
		r.done()
	case len(r.round) == 0:
		r.waited += finalPause
		r.client.Sleep(finalPause, r.startRound)
	default:
		keys := r.round[:min(len(r.round), finalKeysMax)]
		r.round = r.round[len(keys):]
		from := offsets{}
		for _, key := range keys {
			from[key] = r.positions[key]
		}
		r.client.Call(pollRequest(from), func(op trace.Op) {
			r.advance(keys, op)
			r.poll()
		})
	}
}

func (r *finalReader) advance(keys []string, op trace.Op) {
	r.waited += min(op.Return-op.Call, Timeout)
	polled := highestOffsets(op)
	for _, key := range keys {
		offset, returned := polled[key]
		switch {
		case returned && offset >= r.ends[key]:
			r.waited = 0
		case returned && offset >= r.positions[key]:
			r.waited = 0
			r.positions[key] = offset + 1
			r.round = append(r.round, key)
		default:
			r.behind = append(r.behind, key)
		}
	}
}
