package memcached

import "quorumlab/protocols/engine"

// The monitors see only a server's requests and responses, never its items.
type (
	started struct{}
	served  struct {
		Request  CacheRequest
		Response CacheResponse
		Now      engine.Time
	}
)

// wrote reports whether the request stored a value or changed a counter.
func (s *served) wrote() bool {
	return s.Response.Status == Stored || s.Request.Delta != 0 && s.Response.Status == Hit
}

func invariants() []engine.Invariant {
	return []engine.Invariant{{Name: "capacity", Title: "A server holds no more items than its capacity",
		Check: func(g *engine.Global) error {
			for id, s := range engine.Changed[*server](g) {
				if s.items.size() > s.Params.Capacity {
					return engine.Violated("%v holds %d items, but has room for %d", id, s.items.size(), s.Params.Capacity)
				}
			}
			return nil
		}}}
}

func monitors() []engine.Monitor {
	return []engine.Monitor{
		{Name: "latest-value", Title: "A hit returns the last value stored, unless it was deleted or has expired",
			New: func() engine.Observer { return &latestValues{} }},
		{Name: "tokens", Title: "A write or a delete invalidates every earlier CAS token and lease of its key",
			New: func() engine.Observer { return &tokens{} }},
	}
}

// perServer holds what a monitor knows of each server's keys since that server started.
type perServer[T any] map[engine.NodeID]map[string]T

// follow returns a request that a server has served, with that server's keys.
func (p *perServer[T]) follow(at engine.NodeID, fact any) (s served, keys map[string]T, ok bool) {
	if *p == nil {
		*p = perServer[T]{}
	}
	if s, ok = fact.(served); !ok || (*p)[at] == nil {
		(*p)[at] = map[string]T{}
	}
	return s, (*p)[at], ok
}

type latestValues struct{ Servers perServer[written] }

type written struct {
	Value   string
	Expires engine.Time
}

func (m *latestValues) Observe(at engine.NodeID, fact any) error {
	s, keys, ok := m.Servers.follow(at, fact)
	if !ok {
		return nil
	}
	q, r := &s.Request, &s.Response
	last, known := keys[q.Key]
	switch {
	case r.Status == Stored:
		keys[q.Key] = written{q.Value, expiry(q.TTL, s.Now)}
	case s.wrote(): // a counter, whose TTL is unknown: it may have been evicted and created again
		keys[q.Key] = written{Value: r.Value}
	case q.Verb == verbDelete && q.TTL == 0:
		delete(keys, q.Key)
	case q.Verb == verbDelete && known:
		keys[q.Key] = written{last.Value, expiry(q.TTL, s.Now)}
	case r.Status != Hit:
	case !known || r.Value != last.Value:
		return engine.Violated("%v returned %s=%s, which was replaced, deleted or never stored", at, engine.Plain(q.Key), engine.Plain(r.Value))
	case last.Expires != 0 && s.Now >= last.Expires:
		return engine.Violated("%v returned %s after it had expired", at, engine.Plain(q.Key))
	}
	return nil
}

type tokens struct{ Servers perServer[issued] }

// issued has the last token that a client got for a key, and the last one that it got before the key changed.
type issued struct{ Last, Invalid int }

func (m *tokens) Observe(at engine.NodeID, fact any) error {
	s, keys, ok := m.Servers.follow(at, fact)
	if !ok {
		return nil
	}
	q, r := &s.Request, &s.Response
	t, known := keys[q.Key]
	switch {
	case r.Token != 0:
		keys[q.Key] = issued{r.Token, t.Invalid}
	case q.compares() && r.Status == Stored && q.Token <= t.Invalid:
		return engine.Violated("%v stored %s=%s with token %d, although the key was changed or deleted after that token was issued",
			at, engine.Plain(q.Key), engine.Plain(q.Value), q.Token)
	case known && (s.wrote() || q.Verb == verbDelete):
		keys[q.Key] = issued{t.Last, t.Last}
	}
	return nil
}
