package memcached

import "quorumlab/protocols/engine"

// narratedCounts replaces narrated for incr and decr. It is enough to follow a rate limit of 10 through two windows.
const narratedCounts = 24

func (s *server) narrates() bool { return s.stats.Requests <= narrated }

// narrate explains a response.
func (s *server) narrate(to engine.NodeID, q *CacheRequest, r *CacheResponse, out *engine.Out) {
	few := s.narrates()
	switch r.Status {
	case Hit:
		s.narrateValue(to, q, r, out)
	case Miss:
		out.NoteOne(few, "%'s % of % is a miss on %.", to, q.Verb, q.Key, s.ID)
	case Won:
		out.NoteOne(few, "% has no fresh value for %, so it gives % lease %.", s.ID, q.Key, to, r.Token)
	case Wait:
		out.NoteOne(few, "% tells % to wait: the lease on % is taken.", s.ID, to, q.Key)
	case Stored:
		if q.TTL == 0 {
			out.NoteOne(few, "% stores %=% for %.", s.ID, q.Key, q.Value, to)
		} else {
			out.NoteOne(few, "% stores %=% for %, with a TTL of %.", s.ID, q.Key, q.Value, to, q.TTL)
		}
	case NotStored:
		out.NoteOne(few, "% answers %'s add with NOT_STORED: % exists.", s.ID, to, q.Key)
	case Exists:
		out.NoteOne(few || s.stats.Rejected == 1, "% rejects %'s % with EXISTS: % no longer has token %.", s.ID, to, q.Verb, q.Key, q.Token)
	case NotFound:
		if q.compares() {
			out.NoteOne(few || s.stats.Rejected == 1, "% rejects %'s % with NOT_FOUND: % is gone, and so is token %.", s.ID, to, q.Verb, q.Key, q.Token)
		} else {
			out.NoteOne(few, "% answers %'s % of % with NOT_FOUND.", s.ID, to, q.Verb, q.Key)
		}
	case Deleted:
		if few = few || s.stats.Deletes <= 3; q.TTL == 0 {
			out.NoteOne(few, "% deletes % for %.", s.ID, q.Key, to)
		} else {
			out.NoteOne(few, "% marks % as stale for %, and keeps it for %.", s.ID, q.Key, to, q.TTL)
		}
	case ClientError:
		out.NoteOne(few, "% answers %'s % with CLIENT_ERROR: the value of % is not a number.", s.ID, to, q.Verb, q.Key)
	}
}

func (s *server) narrateValue(to engine.NodeID, q *CacheRequest, r *CacheResponse, out *engine.Out) {
	switch few := s.narrates(); {
	case q.Delta != 0:
		out.NoteOne(s.stats.Requests <= narratedCounts, "% applies %'s %: % is now %.", s.ID, to, q.Verb, q.Key, r.Value)
	case r.Stale:
		out.NoteOne(few, "% returns the stale value %=% to %, while the lease holder refreshes it.", s.ID, q.Key, r.Value, to)
	case q.Verb == verbGets:
		out.NoteOne(few, "% returns %=% to %, with token %.", s.ID, q.Key, r.Value, to, r.Token)
	default:
		out.NoteOne(few, "% returns %=% to %: a hit.", s.ID, q.Key, r.Value, to)
	}
}

// narrateMiss explains why a fetch recomputes its value, and points out the beginning of a thundering herd.
func (c *client) narrateMiss(key string, out *engine.Out) {
	if n := c.recomputing(key); n > 1 {
		out.NoteOne(n <= 4, "% misses % again, and now has % recomputations of it in progress.", c.ID, key, n)
	} else {
		out.NoteOne(c.recomputes <= 4, "% has no cached value for %, so it recomputes it.", c.ID, key)
	}
}

// narrateFill points out a client's first result, if it comes during a thundering herd.
func (c *client) narrateFill(key string, out *engine.Out) {
	first := c.recomputes-c.recomputing("") == 1
	if first && c.recomputing(key) > 0 {
		out.Note("% has its first result for %, while other queries for the same value are still running.", c.ID, key)
	}
}
