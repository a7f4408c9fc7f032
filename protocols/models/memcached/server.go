package memcached

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// narrated is how many requests a node narrates after it starts. Later ones are asides, so that a load doesn't flood the transcript.
const narrated = 16

// A server keeps nothing on disk, not even its token counter.
type server struct {
	engine.Config[Params]
	items     lru
	lastToken int
	stats     stats
}

// stats count from the server's start, as those of memcached's stats command do.
type stats struct {
	Requests, Hits, Misses  int
	Evictions, Expirations  int
	Deletes                 int
	Leases, Waits, Rejected int
}

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if s.items = newLRU(); e.Restart {
			out.Note("% starts with an empty cache.", s.ID)
		}
		out.Observe(started{})
	case CacheRequest:
		s.stats.Requests++
		r := s.serve(&e, in.Now, out)
		if r.Call = e.Call; out.Explains() {
			s.narrate(in.From, &e, &r, out)
		}
		if out.Observes() {
			out.Observe(served{e, r, in.Now})
		}
		if !e.Noreply {
			out.Send(in.From, r)
		}
	}
}

func (s *server) serve(r *CacheRequest, now engine.Time, out *engine.Out) CacheResponse {
	it := s.items[r.Key]
	if it != nil && it.expired(now) {
		out.NoteOne(s.narrates(), "% finds that % has expired, and removes it.", s.ID, r.Key)
		s.items.remove(r.Key)
		it, s.stats.Expirations = nil, s.stats.Expirations+1
	}
	switch r.Verb {
	case verbGet, verbGets:
		return s.get(r, it)
	case verbLeaseGet:
		return s.leaseGet(r, it, now, out)
	case verbDelete:
		return s.delete(r, it, now)
	case verbIncr, verbDecr:
		return s.count(r, it, now, out)
	}
	return s.store(r, it, now, out)
}

func (s *server) get(r *CacheRequest, it *item) CacheResponse {
	if it != nil {
		s.items.bump(r.Key)
	}
	if it == nil || it.Placeholder {
		s.stats.Misses++
		return CacheResponse{Status: Miss}
	}
	s.stats.Hits++
	if r.Verb == verbGet {
		return CacheResponse{Status: Hit, Value: it.Value}
	}
	return CacheResponse{Status: Hit, Value: it.Value, Token: it.Token}
}

// leaseGet is the meta get command with the flags v, c and N.
func (s *server) leaseGet(r *CacheRequest, it *item, now engine.Time, out *engine.Out) CacheResponse {
	if it == nil {
		it = s.insert(r.Key, "", r.TTL, now, out)
		it.Placeholder = true
	} else {
		s.items.bump(r.Key)
	}
	switch {
	case (it.Placeholder || it.Stale) && !it.Leased:
		it.Leased, s.stats.Misses, s.stats.Leases = true, s.stats.Misses+1, s.stats.Leases+1
		return CacheResponse{Status: Won, Value: it.Value, Token: it.Token, Stale: it.Stale}
	case it.Placeholder:
		s.stats.Misses, s.stats.Waits = s.stats.Misses+1, s.stats.Waits+1
		return CacheResponse{Status: Wait}
	}
	s.stats.Hits++
	return CacheResponse{Status: Hit, Value: it.Value, Token: it.Token, Stale: it.Stale}
}

// store serves set, add, cas and lease-set.
func (s *server) store(r *CacheRequest, it *item, now engine.Time, out *engine.Out) CacheResponse {
	switch {
	case r.Verb == verbAdd && it != nil:
		s.items.bump(r.Key)
		return CacheResponse{Status: NotStored}
	case r.compares() && it == nil:
		s.stats.Rejected++
		return CacheResponse{Status: NotFound}
	case r.compares() && it.Token != r.Token:
		s.stats.Rejected++
		return CacheResponse{Status: Exists}
	case it != nil:
		s.items.remove(r.Key)
	}
	s.insert(r.Key, r.Value, r.TTL, now, out)
	return CacheResponse{Status: Stored}
}

func (r *CacheRequest) compares() bool { return r.Verb == verbCas || r.Verb == verbLeaseSet }

// delete with a TTL is the meta delete command with the flags I and T.
func (s *server) delete(r *CacheRequest, it *item, now engine.Time) CacheResponse {
	switch {
	case it == nil || it.Placeholder && s.Params.DeleteKeepsLease:
		return CacheResponse{Status: NotFound}
	case r.TTL == 0:
		s.items.remove(r.Key)
	default:
		it.Stale, it.Leased, it.Token, it.Expires = true, false, s.nextToken(), expiry(r.TTL, now)
	}
	s.stats.Deletes++
	return CacheResponse{Status: Deleted}
}

// count serves incr and decr. A missing counter is created as if it had been 0, and keeps the TTL that it was created with.
func (s *server) count(r *CacheRequest, it *item, now engine.Time, out *engine.Out) CacheResponse {
	if it == nil && !r.Vivify {
		return CacheResponse{Status: NotFound}
	}
	created := it == nil
	if created {
		it = s.insert(r.Key, "0", r.TTL, now, out)
	}
	n, err := strconv.ParseUint(it.Value, 10, 64)
	if err != nil {
		return CacheResponse{Status: ClientError}
	}
	if r.Verb == verbIncr {
		n += uint64(r.Delta)
	} else {
		n -= min(n, uint64(r.Delta))
	}
	if it.Value = strconv.FormatUint(n, 10); !created && !s.Params.IncrKeepsCas {
		it.Token = s.nextToken()
	}
	s.items.bump(r.Key)
	return CacheResponse{Status: Hit, Value: it.Value}
}

// insert adds a missing key. If the server is full, it first removes the least recently used item.
func (s *server) insert(key, value string, ttl engine.Duration, now engine.Time, out *engine.Out) *item {
	if victim := s.items.oldest(); s.full() {
		if s.items.remove(victim).expired(now) {
			s.stats.Expirations++
			out.NoteOne(s.narrates(), "% is full, and reuses the memory of %, which has expired.", s.ID, victim)
		} else {
			s.stats.Evictions++
			out.Remember(evicted, victim, 0)
			out.NoteOne(s.narrates() || s.stats.Evictions == 1, "% is full, so it evicts %, the least recently used item.", s.ID, victim)
		}
	}
	it := &item{Value: value, Token: s.nextToken(), Expires: expiry(ttl, now)}
	s.items.push(key, it)
	return it
}

func (s *server) full() bool { return s.items.size() >= s.Params.Capacity }

func (s *server) nextToken() int {
	s.lastToken++
	return s.lastToken
}
