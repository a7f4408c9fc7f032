package eureka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A registry is one server's set of leases and its renewal statistics.
type registry struct {
	leases   []lease // sorted by instance
	expected int     // instances expected to renew; 0 if unknown
	renewed  int     // renewals in the current minute
	last     int     // renewals in the last full minute
	evicted  int     // total evictions
	swept    sweep   // the last run that evicted an instance
}

type lease struct {
	Instance engine.NodeID
	Expired  bool
}

// A sweep records an eviction run and the limits that applied to it.
type sweep struct{ Evicted, Limit, Renewals, Threshold int }

func (r *registry) find(id engine.NodeID) (at int, found bool) {
	return slices.BinarySearchFunc(r.leases, id, func(l lease, id engine.NodeID) int { return int(l.Instance) - int(id) })
}

// register grants or refreshes a lease, and reports whether the instance is new.
func (r *registry) register(id engine.NodeID) (comes bool) {
	at, found := r.find(id)
	if found {
		r.leases[at].Expired = false
		return false
	}
	r.leases = slices.Insert(r.leases, at, lease{Instance: id})
	if r.expected > 0 {
		r.expected++
	}
	return true
}

// renew renews a lease, and reports whether it exists.
func (r *registry) renew(id engine.NodeID) bool {
	at, found := r.find(id)
	if found {
		r.leases[at].Expired = false
		r.renewed++
	}
	return found
}

// cancel removes a lease, and reports whether it existed.
func (r *registry) cancel(id engine.NodeID) bool {
	at, found := r.find(id)
	if found {
		r.leases = slices.Delete(r.leases, at, at+1)
		r.expected = max(0, r.expected-1)
	}
	return found
}

func (r *registry) expired() (ids []engine.NodeID) {
	for _, l := range r.leases {
		if l.Expired {
			ids = append(ids, l.Instance)
		}
	}
	return ids
}

// preserves reports whether the server is in self-preservation mode.
func (r *registry) preserves(p *Params) bool {
	needed := p.threshold(r.expected)
	if p.ThresholdFollows {
		needed = int(int64(r.last) * int64(p.RenewalPercentThreshold) / 1_000_000)
	}
	return p.SelfPreservation && (needed == 0 || r.last <= needed)
}

// evict removes randomly chosen expired leases, up to the eviction limit.
func (r *registry) evict(p *Params, out *engine.Out) (gone []engine.NodeID) {
	if r.preserves(p) {
		return nil
	}
	expired := r.expired()
	limit := p.limit(len(r.leases))
	n := min(len(expired), limit)
	if p.NoLimit {
		n = len(expired)
	}
	if n == 0 {
		return nil
	}
	r.swept = sweep{Evicted: n, Limit: limit, Renewals: r.last, Threshold: p.threshold(r.expected)}
	if !p.SelfPreservation {
		r.swept.Threshold = -1
	}
	for len(gone) < n {
		at := 0
		if len(expired) > 1 {
			at = out.Choose(len(expired))
		}
		gone = append(gone, expired[at])
		r.cancel(expired[at])
		expired = slices.Delete(expired, at, at+1)
	}
	r.evicted += n
	return gone
}
