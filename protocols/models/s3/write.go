package s3

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/erasure"
	"quorumlab/protocols/kit/lives"
)

// put stores the shards before it commits, so that every indexed object is readable.
func (f *front) put(r *request, a Put, out *engine.Out) {
	p := f.Params
	if c := r.Ask.coding; c.data > 0 {
		p.Data, p.Parity = c.data, c.parity
	}
	r.Parts = erasure.Cut([]byte(a.Body), p.Data, p.Parity)
	r.Stored = make([]bool, len(r.Parts))
	r.Entry = Entry{Key: a.Key, Write: r.Ask.Req, Size: len(a.Body), Data: p.Data, At: places(&f.Birth, &p, a.Key)}
	if p.Data > 1 {
		out.NoteOne(few(r.Ask.Req), "% erasure-codes % into % shards. Any % of them can reconstruct it.", f.ID, a.Key, len(r.Parts), p.Data)
	}
	if f.Params.IndexFirst {
		f.enter(r, committing, out)
		return
	}
	f.enter(r, storing, out)
}

// stored counts acknowledged shards and proceeds once there are enough.
func (f *front) stored(e Stored, out *engine.Out) {
	r := f.find(e.Write, storing)
	if r == nil || r.Stored[e.N] {
		return
	}
	r.Stored[e.N] = true
	left := 0
	for _, is := range r.Stored {
		if !is {
			left++
		}
	}
	if left > min(f.Params.Missing, len(r.Parts)-r.Entry.Data) {
		return
	}
	if f.Params.IndexFirst {
		f.end(r, OK{}, out)
		return
	}
	f.announce(r, out)
}

// announce notifies the witness before the commit.
func (f *front) announce(r *request, out *engine.Out) {
	if f.usesWitness() && !f.Params.TellsLate {
		f.enter(r, announcing, out)
	} else {
		f.enter(r, committing, out)
	}
}

func (f *front) noted(e Noted, out *engine.Out) {
	if r := f.find(e.Req, announcing); r != nil && !e.Over {
		f.enter(r, committing, out)
	} else if r := f.find(e.Req, telling); r != nil && e.Over {
		f.end(r, OK{}, out)
	}
}

// committed handles the index's acknowledgment. Reads from the index see the write at this point; cached reads do once the witness is notified.
func (f *front) committed(e Committed, out *engine.Out) {
	r := f.find(e.Req, committing)
	switch {
	case r == nil:
	case f.Params.IndexFirst && r.Parts != nil:
		f.enter(r, storing, out)
	case f.usesWitness() && !f.Params.TellsEarly:
		f.enter(r, telling, out)
	default:
		if f.Params.Consistency == eventual {
			f.writeThrough(r.Entry, out)
		}
		f.end(r, OK{}, out)
	}
}

// writeThrough updates this front end's cache after a write. Other front ends are not notified.
func (f *front) writeThrough(e Entry, out *engine.Out) {
	for q := range f.cache { // order: the deletions are independent
		if q.List && q.covers(e.Key) {
			delete(f.cache, q)
		}
	}
	f.cacheAnswer(Question{Name: e.Key}, Answer{Entry: e}, 0, out)
}

// few reports whether a request is one of a client's first few, which are narrated individually.
func few(r Request) bool { return lives.Count(r.N) <= 6 }
