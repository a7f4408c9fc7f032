package etcd

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// Errors that requests can return (api/v3rpc/rpctypes).
const (
	errNoLease   = "requested lease not found"
	errCompacted = "required revision has been compacted"
	errFuture    = "required revision is a future revision"
)

// A store is the replicated state machine: keys, their event history, and leases. Each change to the keys increments the revision.
type store struct {
	revision  int
	compacted int // the history before this revision has been discarded
	keys      map[string]keyEntry
	history   []Event // events from revision compacted onward
	leases    map[int]engine.Duration
}

// keyEntry is a key's value and lease.
type keyEntry struct {
	Value   string
	Lease   int // 0 for none
	Created int // the revision that created it
}

// newStore returns an empty store at revision 1.
func newStore() store {
	return store{revision: 1, keys: map[string]keyEntry{}, leases: map[int]engine.Duration{}}
}

func (s *store) put(m Put) string {
	if _, is := s.leases[m.Lease]; m.Lease != 0 && !is {
		return errNoLease
	}
	s.revision++
	s.keys[m.Key] = keyEntry{m.Value, m.Lease, cmp.Or(s.keys[m.Key].Created, s.revision)}
	s.history = append(s.history, Event{Revision: s.revision, Key: m.Key, Value: m.Value})
	return ""
}

// revoke ends a lease and deletes all its keys in one revision.
func (s *store) revoke(lease int) string {
	if _, is := s.leases[lease]; !is {
		return errNoLease
	}
	delete(s.leases, lease)
	keys := s.leaseKeys(lease)
	if len(keys) > 0 {
		s.revision++
	}
	for _, k := range keys {
		delete(s.keys, k)
		s.history = append(s.history, Event{Revision: s.revision, Key: k, Deleted: true})
	}
	return ""
}

// leaseKeys returns the sorted keys that are attached to a lease.
func (s *store) leaseKeys(lease int) []string {
	return slices.DeleteFunc(order.Keys(s.keys), func(k string) bool { return s.keys[k].Lease != lease })
}

func (s *store) compact(revision int) string {
	switch {
	case revision <= s.compacted:
		return errCompacted
	case revision > s.revision:
		return errFuture
	}
	s.compacted = revision
	s.history = slices.Clone(s.since(revision))
	return ""
}

// since returns the events from a revision onward. The result must not be modified.
func (s *store) since(revision int) []Event {
	at, _ := slices.BinarySearchFunc(s.history, revision, func(e Event, revision int) int { return e.Revision - revision })
	if at == len(s.history) {
		return nil
	}
	return s.history[at:]
}

// withPrefix returns the keys with a prefix and their values, sorted by key.
func (s *store) withPrefix(prefix string) (all []KeyValue) {
	for _, k := range order.Keys(s.keys) {
		if strings.HasPrefix(k, prefix) {
			all = append(all, KeyValue{k, s.keys[k].Value})
		}
	}
	return all
}
