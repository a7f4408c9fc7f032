package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A witness knows of each key how often it was changed, and whether it is being changed. It knows no object.
type witness struct {
	engine.Config[Params]
	keys []watched
	done []Request // of each client the last operation that is over
}

type watched struct {
	Key   string
	Count int
	Open  []Request // changes under way
}

// A word is what fronts have said, as it lies in the witness's log.
type word struct {
	Req  Request
	Key  string
	Over bool
}

const logWords = "words"

func (w *witness) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		for _, said := range engine.Records[word](e.Disk, logWords) {
			w.hear(said)
		}
	case Changing:
		w.take(in.From, word{e.Req, e.Key, false}, out)
	case Changed:
		w.take(in.From, word{e.Req, e.Key, true}, out)
	case Current:
		count, busy := w.about(e.Question)
		out.Aside("% tells % of % so far", w.ID, in.From, say.Count(count, "change", "changes"))
		out.Send(in.From, Count{e.Req, count, busy})
	}
}

func (w *witness) take(from engine.NodeID, said word, out *engine.Out) {
	if w.hear(said) {
		out.Append(logWords, said)
		if said.Over {
			out.NoteOne(few(said.Req), "% knows that % has changed", w.ID, said.Key)
		} else {
			out.NoteOne(few(said.Req), "% knows that % is about to change: nobody answers from a cache now", w.ID, said.Key)
		}
	}
	out.Send(from, Noted{said.Req, said.Over})
}

// hear takes down what is said; false where that is known. Once an operation of a client is over, the index takes no earlier one from it, so
// these are over as well.
func (w *witness) hear(said word) bool {
	if lastOf(w.done, said.Req.Client) >= said.Req.N {
		return false
	}
	k := w.of(said.Key)
	open := slices.Contains(k.Open, said.Req)
	if !said.Over && open {
		return false
	}
	if !open {
		k.Count++
	}
	if !said.Over && !w.Params.TellsEarly {
		k.Open = append(k.Open, said.Req)
		return true
	}
	w.done = withLast(w.done, said.Req)
	for i := range w.keys {
		w.keys[i].Open = slices.DeleteFunc(w.keys[i].Open, func(r Request) bool { return r.Client == said.Req.Client && r.N <= said.Req.N })
	}
	return true
}

func (w *witness) of(key string) *watched {
	i := slices.IndexFunc(w.keys, func(k watched) bool { return k.Key == key })
	if i < 0 {
		i = len(w.keys)
		w.keys = append(w.keys, watched{Key: key})
	}
	return &w.keys[i]
}

// about counts the changes of all that a question is about.
func (w *witness) about(q Question) (count int, busy bool) {
	for _, k := range w.keys {
		if q.covers(k.Key) {
			count += k.Count
			busy = busy || len(k.Open) > 0
		}
	}
	return count, busy
}

// lastOf is a client's last operation among those of all; 0 for none.
func lastOf(all []Request, client engine.NodeID) int {
	for _, r := range all {
		if r.Client == client {
			return r.N
		}
	}
	return 0
}

// withLast has a client's operation in place of an earlier one.
func withLast(all []Request, req Request) []Request {
	for i := range all {
		if all[i].Client == req.Client {
			all[i] = req
			return all
		}
	}
	return append(all, req)
}
