package s3

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// A front is a front end. It serves clients and caches metadata from the index.
type front struct {
	engine.Config[Params]
	requests     []request
	cache        map[Question]cached
	unresponsive []engine.NodeID // disks that timed out on a fetch and have sent nothing since; they are tried last
}

// cached is a cache entry. It is valid while the witness's write count equals Mark and no write is in flight.
type cached struct {
	Answer Answer
	Mark   int
}

// A request is a client operation in progress at a front end.
type request struct {
	Ask   Ask
	By    engine.NodeID
	Phase phase
	Waits int

	Parts   [][]byte // a PUT's shards
	Stored  []bool
	Entry   Entry // the metadata to commit
	Mark    int   // for a read; see Load
	Reads   shardReader
	Reloads bool // shards were missing, so the index is queried again in case they have moved
}

// A phase is the step that a request is waiting on.
type phase int

// The phases of a write, followed by those of a read.
const (
	storing phase = iota
	announcing
	committing
	telling
	comparing
	loading
	fetching
)

type (
	slow   Request  // a request's current phase timed out
	forget Question // a cache entry's TTL, with consistency=eventual
)

// waitsMax is the number of timeouts in one phase after which a front end gives up.
const waitsMax = 5

func (f *front) Step(in engine.Input, out *engine.Out) {
	f.unresponsive = slices.DeleteFunc(f.unresponsive, func(id engine.NodeID) bool { return id == in.From })
	switch e := in.Event.(type) {
	case engine.Start:
		f.cache = map[Question]cached{}
	case Ask:
		f.begin(in.From, e, out)
	case slow:
		f.waited(Request(e), out)
	case forget:
		delete(f.cache, Question(e))
		out.Aside("% evicts a cache entry after its TTL of %.", f.ID, f.Params.Cache)
	case Stored:
		f.stored(e, out)
	case Noted:
		f.noted(e, out)
	case Committed:
		f.committed(e, out)
	case Count:
		f.compare(e, out)
	case Loaded:
		f.loaded(e, out)
	case Fetched:
		f.fetched(e, out)
	}
}

// usesWitness reports whether the cluster has a witness and reads must be validated with it.
func (f *front) usesWitness() bool {
	return f.Params.Consistency == strong && slices.Contains(f.Members, theWitness())
}

func (f *front) find(req Request, p phase) *request {
	for i := range f.requests {
		if r := &f.requests[i]; r.Ask.Req == req && r.Phase == p {
			return r
		}
	}
	return nil
}

func (f *front) begin(from engine.NodeID, e Ask, out *engine.Out) {
	if slices.ContainsFunc(f.requests, func(r request) bool { return r.Ask.Req == e.Req }) {
		out.Aside("% ignores a duplicate of a request that is in progress.", f.ID)
		return
	}
	f.requests = append(f.requests, request{Ask: e, By: from})
	r := &f.requests[len(f.requests)-1]
	switch a := e.What.(type) {
	case Put:
		f.put(r, a, out)
	case Delete:
		r.Entry = Entry{Key: a.Key, Write: e.Req}
		f.announce(r, out)
	default:
		f.read(r, out)
	}
}

// enter moves a request to phase p.
func (f *front) enter(r *request, p phase, out *engine.Out) {
	r.Phase, r.Waits = p, 0
	f.ask(r, out)
}

// ask sends the messages of the request's phase. Nodes that have already responded are skipped.
func (f *front) ask(r *request, out *engine.Out) {
	req := r.Ask.Req
	switch r.Phase {
	case storing:
		for n, at := range r.Entry.At {
			if !r.Stored[n] {
				out.Send(at, Store{newPiece(r.Entry.Key, req, n, r.Parts[n])})
			}
		}
	case announcing:
		out.Send(theWitness(), Changing{req, r.Entry.Key})
	case committing:
		out.Send(theIndex(), Commit{r.Entry})
	case telling:
		out.Send(theWitness(), Changed{req, r.Entry.Key})
	case comparing:
		out.Send(theWitness(), Current{req, r.question()})
	case loading:
		out.Send(theIndex(), Load{req, r.question(), r.Mark})
	case fetching:
		r.Reads.more(f.unresponsive, out)
	}
	out.SetTimer(slow(req), f.Params.Slow)
}

func (f *front) waited(req Request, out *engine.Out) {
	i := slices.IndexFunc(f.requests, func(r request) bool { return r.Ask.Req == req })
	if i < 0 {
		return
	}
	r := &f.requests[i]
	r.Waits++
	switch {
	case r.Phase == comparing:
		out.Note("% gets no response from the witness, so it bypasses its cache and reads the index.", f.ID)
		out.Remember(bypassTopic, "", 0)
		r.Mark = unmarked
		f.enter(r, loading, out)
	case r.Phase == fetching && r.Waits == 2 && !r.Reloads:
		f.reload(r, out)
	case r.Waits < waitsMax && r.Phase == fetching:
		out.NoteOne(r.Waits == 1, "% times out on some disks and retries the missing shards.", f.ID)
		f.unresponsive = distinct(append(f.unresponsive, r.Reads.awaited()...))
		r.Reads.timeout(out)
		out.SetTimer(slow(req), f.Params.Slow)
	case r.Waits < waitsMax:
		f.ask(r, out)
	case r.Phase >= comparing:
		f.end(r, Unavailable{}, out)
	default:
		out.Note("% abandons the write after repeated timeouts.", f.ID)
		f.leave(r)
	}
}

// end responds to the client.
func (f *front) end(r *request, result any, out *engine.Out) {
	out.Send(r.By, Reply{r.Ask.Req, result})
	out.CancelTimer(slow(r.Ask.Req))
	f.leave(r)
}

func (f *front) leave(r *request) {
	req := r.Ask.Req
	f.requests = slices.DeleteFunc(f.requests, func(r request) bool { return r.Ask.Req == req })
}

// cacheAnswer caches a response from the index, unless the cache has one with a later mark.
func (f *front) cacheAnswer(q Question, a Answer, mark int, out *engine.Out) {
	if had, has := f.cache[q]; has && had.Mark > mark {
		return
	}
	f.cache[q] = cached{a, mark}
	if f.Params.Consistency == eventual {
		out.SetTimer(forget(q), f.Params.Cache)
	}
}

// covers reports whether the query matches key.
func (q Question) covers(key string) bool {
	if q.List {
		return strings.HasPrefix(key, q.Name)
	}
	return q.Name == key
}
