package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// unmarked is the mark of a response that must not be cached, because the witness was skipped or a write was in flight.
const unmarked = -1

func (r *request) question() Question {
	switch a := r.Ask.What.(type) {
	case Get:
		return Question{Name: a.Key}
	case List:
		return Question{Name: a.Prefix, List: true}
	}
	return Question{}
}

// read starts a GET or LIST, using the cache if the consistency mode allows it.
func (f *front) read(r *request, out *engine.Out) {
	c, has := f.cache[r.question()]
	switch {
	case f.usesWitness():
		f.enter(r, comparing, out)
	case f.Params.Consistency == eventual && has:
		out.NoteOne(few(r.Ask.Req), "% uses its cached metadata without checking whether it is stale.", f.ID)
		f.serve(r, c.Answer, out)
	default:
		if f.Params.Consistency == strong {
			r.Mark = unmarked
		}
		f.enter(r, loading, out)
	}
}

// compare is the read barrier: a cache entry is used only if there has been no write since it was loaded.
func (f *front) compare(e Count, out *engine.Out) {
	r := f.find(e.Req, comparing)
	if r == nil {
		return
	}
	c, has := f.cache[r.question()]
	if has && c.Mark == e.Count && !e.Busy {
		out.NoteOne(few(e.Req), "The witness reports no new writes, so % uses its cached metadata.", f.ID)
		f.serve(r, c.Answer, out)
		return
	}
	r.Mark = e.Count
	if e.Busy {
		r.Mark = unmarked
	}
	f.enter(r, loading, out)
}

func (f *front) loaded(e Loaded, out *engine.Out) {
	if e.Mark != unmarked {
		f.cacheAnswer(e.Question, e.Answer, e.Mark, out)
	} else if c, has := f.cache[e.Question]; has && !e.Question.List && c.Answer.Entry.Write == e.Answer.Entry.Write {
		f.cache[e.Question] = cached{e.Answer, c.Mark} // its shards may have moved
	}
	r := f.find(e.Req, loading)
	if r == nil {
		return
	}
	had := &r.Reads.Entry
	switch same := had.Write == e.Answer.Entry.Write && slices.Equal(had.At, e.Answer.Entry.At); {
	case !r.Reloads || !same:
		f.serve(r, e.Answer, out)
	case r.Reads.lost():
		out.Note("% returns 503: it has fetched % and needs %.", f.ID, say.Count(r.Reads.count(received), "shard", "shards"), had.Data)
		f.end(r, Unavailable{}, out)
	default: // some disks may still respond
		f.enter(r, fetching, out)
	}
}

// reload queries the index again, in case the shards have moved or the object was overwritten.
func (f *front) reload(r *request, out *engine.Out) {
	r.Reloads, r.Mark = true, unmarked
	f.enter(r, loading, out)
}

// serve responds from the metadata, or starts fetching the object's shards.
func (f *front) serve(r *request, a Answer, out *engine.Out) {
	switch {
	case r.question().List:
		f.end(r, Keys{a.Keys}, out)
	case !a.Entry.exists():
		f.end(r, NoSuchKey{}, out)
	default:
		r.Reads = newShardReader(a.Entry)
		f.enter(r, fetching, out)
	}
}

// fetched decodes the object once enough shards have arrived.
func (f *front) fetched(e Fetched, out *engine.Out) {
	for i := 0; i < len(f.requests); i++ {
		r := &f.requests[i]
		if r.Phase != fetching || r.Reads.Entry.Write != e.Write {
			continue
		}
		r.Reads.take(e)
		switch {
		case r.Reads.enough():
			f.end(r, Object{r.Reads.body()}, out)
			i--
		case r.Reads.lost() && r.Reloads:
			f.end(r, Unavailable{}, out)
			i--
		case r.Reads.lost():
			f.reload(r, out)
		default:
			r.Reads.more(f.unresponsive, out)
		}
	}
}
