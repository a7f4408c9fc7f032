package memcached

import "quorumlab/protocols/engine"

type item struct {
	Value   string
	Token   int
	Expires engine.Time // 0 is never

	Placeholder bool // a miss created it to hold a lease, and it has no value
	Stale       bool
	Leased      bool // a client has been asked to fill it

	Newer, Older string // its neighbors' keys
}

func (it *item) expired(now engine.Time) bool { return it.Expires != 0 && now >= it.Expires }

func expiry(ttl engine.Duration, now engine.Time) engine.Time {
	if ttl == 0 {
		return 0
	}
	return now + engine.Time(ttl)
}

// An lru holds items in the order of their last use. They form a ring, linked by key so that the state is plain data. The key "",
// which no item can have, closes the ring.
type lru map[string]*item

func newLRU() lru { return lru{"": {}} }

func (l lru) size() int      { return max(len(l)-1, 0) }
func (l lru) newest() string { return l[""].Older }
func (l lru) oldest() string { return l[""].Newer }

// push adds a missing key as the most recently used.
func (l lru) push(key string, it *item) {
	it.Newer, it.Older = "", l.newest()
	l[key], l[it.Older].Newer, l[""].Older = it, key, key
}

func (l lru) remove(key string) *item {
	it := l[key]
	l[it.Newer].Older, l[it.Older].Newer = it.Older, it.Newer
	delete(l, key)
	return it
}

func (l lru) bump(key string) { l.push(key, l.remove(key)) }
