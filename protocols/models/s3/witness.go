package s3

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// A witness counts the writes to each key and tracks which are in flight. It stores no object data.
type witness struct {
	engine.Config[Params]
	keys []keyWrites // sorted by key
	open []word      // writes in flight
	done []Request   // each client's last completed write
}

type keyWrites struct {
	Key   string
	Count int
}

// A word is a front end's notification, as stored in the witness's log.
type word struct {
	Req  Request
	Key  string
	Over bool
}

const logWords = "words"

func (w *witness) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		for _, notice := range engine.Records[word](e.Disk, logWords) {
			w.apply(notice)
		}
	case Changing:
		w.take(in.From, word{e.Req, e.Key, false}, out)
	case Changed:
		w.take(in.From, word{e.Req, e.Key, true}, out)
	case Current:
		count, busy := w.about(e.Question)
		out.Aside("% reports % so far to %.", w.ID, say.Count(count, "write", "writes"), in.From)
		out.Send(in.From, Count{e.Req, count, busy})
	}
}

func (w *witness) take(from engine.NodeID, notice word, out *engine.Out) {
	if w.apply(notice) {
		out.Append(logWords, notice)
		if notice.Over {
			out.NoteOne(few(notice.Req), "% records that the write to % has committed.", w.ID, notice.Key)
		} else {
			out.NoteOne(few(notice.Req), "% records that a write to % is starting, which invalidates its cached metadata.", w.ID, notice.Key)
		}
	}
	out.Send(from, Noted{notice.Req, notice.Over})
}

// apply records a notification, and returns false for a duplicate. Once a client's write completes, the index rejects that client's earlier
// writes, so those count as completed too.
func (w *witness) apply(notice word) bool {
	if lastOf(w.done, notice.Req.Client) >= notice.Req.N {
		return false
	}
	k := w.of(notice.Key)
	open := slices.Contains(w.open, word{notice.Req, notice.Key, false})
	if !notice.Over && open {
		return false
	}
	if !open {
		k.Count++
	}
	if !notice.Over && !w.Params.TellsEarly {
		w.open = append(w.open, notice)
		return true
	}
	w.done = withLast(w.done, notice.Req)
	w.open = slices.DeleteFunc(w.open, func(o word) bool { return o.Req.Client == notice.Req.Client && o.Req.N <= notice.Req.N })
	return true
}

func (w *witness) find(key string) (at int, has bool) {
	return slices.BinarySearchFunc(w.keys, key, func(k keyWrites, key string) int { return strings.Compare(k.Key, key) })
}

func (w *witness) of(key string) *keyWrites {
	i, has := w.find(key)
	if !has {
		w.keys = order.Insert(w.keys, i, keyWrites{Key: key})
	}
	return &w.keys[i]
}

// about returns the write count of the keys that match q, and whether a write to any of them is in flight.
func (w *witness) about(q Question) (count int, busy bool) {
	for i, _ := w.find(q.Name); i < len(w.keys) && q.covers(w.keys[i].Key); i++ {
		count += w.keys[i].Count
	}
	return count, slices.ContainsFunc(w.open, func(o word) bool { return q.covers(o.Key) })
}

// lastOf returns the number of the client's request in all, or 0.
func lastOf(all []Request, client engine.NodeID) int {
	for _, r := range all {
		if r.Client == client {
			return r.N
		}
	}
	return 0
}

// withLast replaces the client's request in all, or appends it.
func withLast(all []Request, req Request) []Request {
	for i := range all {
		if all[i].Client == req.Client {
			all[i] = req
			return all
		}
	}
	return append(all, req)
}
