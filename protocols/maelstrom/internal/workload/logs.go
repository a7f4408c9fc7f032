package workload

import (
	"math/rand/v2"
	"slices"
	"strconv"

	"quorumlab/protocols/internal/trace"
)

const (
	assignOneIn = 64 // of a client's tasks, as in jepsen.tests.kafka
	recentMax   = 8  // an assignment has the keys of so many of the latest tasks
)

// offsets has an offset for each of some keys.
type offsets map[string]int64

func (o offsets) object() trace.Object {
	object := make(trace.Object, len(o))
	for key, offset := range o {
		object[key] = number(offset)
	}
	return object
}

func (o offsets) raise(key string, offset int64) {
	if old, ok := o[key]; !ok || offset > old {
		o[key] = offset
	}
}

// logs generates kafka.
type logs struct {
	random    *rand.Rand
	keys      *keyPool
	nodes     int
	recent    []string
	positions []offsets      // by client, where its next poll starts; empty until it is assigned keys
	ends      offsets        // the highest offset that a response has shown for each key
	commits   map[string]int // how many were requested for each key
}

func newLogs(c Config, random *rand.Rand) *logs {
	return &logs{
		random: random, keys: newKeyPool(c, random), nodes: len(c.Nodes), positions: make([]offsets, c.Concurrency), ends: offsets{},
		commits: map[string]int{},
	}
}

func (l *logs) next(c Client, done func()) {
	if l.random.IntN(assignOneIn) == 0 && len(l.recent) > 0 {
		l.assign(c, done)
		return
	}
	if l.random.IntN(2) == 0 {
		l.send(c, done)
		return
	}
	l.use(l.keys.toRead())
	if len(l.positions[c.Index()]) == 0 {
		l.assign(c, done)
		return
	}
	l.pollAndCommit(c, done)
}

// use remembers a key for the next assignment, and returns its name.
func (l *logs) use(key int) string {
	name := strconv.Itoa(key)
	l.recent = append(l.recent[max(0, len(l.recent)-recentMax+1):], name)
	return name
}

// call sends a request. After an unknown outcome Jepsen replaces the client, which loses its assignment.
func (l *logs) call(c Client, request trace.Object, then func(trace.Op)) {
	c.Call(request, func(op trace.Op) {
		if op.Outcome == trace.Info {
			l.positions[c.Index()] = nil
			c.NewSession()
		}
		then(op)
	})
}

func (l *logs) send(c Client, done func()) {
	key, message := l.keys.toWrite()
	name := l.use(key)
	l.call(c, trace.Object{"type": "send", "key": name, "msg": number(message)}, func(op trace.Op) {
		if op.Outcome == trace.OK {
			offset, _ := trace.Int(op.Out["offset"])
			l.ends.raise(name, offset)
		}
		done()
	})
}

// assign moves a client to the recent keys. Maelstrom asks for their committed offsets, but never starts from them.
func (l *logs) assign(c Client, done func()) {
	var keys []any
	assigned := offsets{}
	for _, key := range slices.Compact(slices.Sorted(slices.Values(l.recent))) {
		keys = append(keys, key)
		assigned[key] = l.positions[c.Index()][key]
	}
	l.call(c, trace.Object{"type": "list_committed_offsets", "keys": keys}, func(op trace.Op) {
		if op.Outcome == trace.OK {
			l.positions[c.Index()] = assigned
			c.NewSession()
		}
		done()
	})
}

func (l *logs) pollAndCommit(c Client, done func()) {
	positions := l.positions[c.Index()]
	l.call(c, pollRequest(positions), func(op trace.Op) {
		polled := highestOffsets(op)
		if len(polled) == 0 {
			done()
			return
		}
		for key, offset := range polled {
			positions.raise(key, offset+1)
			l.ends.raise(key, offset)
			l.commits[key]++
		}
		l.call(c, trace.Object{"type": "commit_offsets", "offsets": polled.object()}, func(trace.Op) { done() })
	})
}

func pollRequest(from offsets) trace.Object {
	return trace.Object{"type": "poll", "offsets": from.object()}
}

// highestOffsets returns the highest offset that a poll returned for each key.
func highestOffsets(poll trace.Op) offsets {
	highest := offsets{}
	if poll.Outcome != trace.OK {
		return highest
	}
	for key, pairs := range poll.Out["msgs"].(trace.Object) {
		for _, pair := range pairs.([]any) {
			offset, _ := trace.Int(pair.([]any)[0])
			highest.raise(key, offset)
		}
	}
	return highest
}
