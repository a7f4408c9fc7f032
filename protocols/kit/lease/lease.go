package lease

import (
	"slices"

	"quorumlab/protocols/engine"
)

// Mine is the holder's expiry timer for request N. Engines declare it among their timers.
type Mine struct {
	N int `arg:"true" id:"true"`
}

// Over is the grantor's expiry timer for one holder's lease. Engines declare it among their timers.
type Over struct {
	Holder engine.NodeID `arg:"true"`
}

// Terms configure a lease.
type Terms struct {
	Lasts engine.Duration   // lease duration, measured by the grantor
	Drift engine.PerMillion // how much faster one clock may run than another
}

// Held returns how long the holder may rely on the lease, by its own clock.
func (t Terms) Held() engine.Duration {
	const one = 1_000_000
	return t.Lasts * one / (one + engine.Duration(max(0, t.Drift)))
}

// A Holder requests and holds a lease. The zero value holds none. It is safe to copy by assignment.
type Holder struct {
	requests []request // unexpired requests, oldest first
}

type request struct {
	N       int
	Granted bool
}

// Ask starts the timer for request n, which the caller sends in the same step. n must be unique, even across incarnations, because an
// old grant may still be in flight.
func (h *Holder) Ask(n int, t Terms, out *engine.Out) {
	h.requests = append(slices.Clip(h.requests), request{N: n})
	out.SetTimer(Mine{n}, t.Held())
}

// Granted records the grant for request n. It returns false if the request has expired or was dropped. Earlier requests are discarded,
// because they would expire sooner.
func (h *Holder) Granted(n int, out *engine.Out) bool {
	at := slices.IndexFunc(h.requests, func(r request) bool { return r.N == n })
	if at < 0 {
		return false
	}
	h.cancel(h.requests[:at], out)
	h.requests = slices.Clone(h.requests[at:])
	h.requests[0].Granted = true
	return true
}

// Drop cancels the ungranted requests before n. Later grants for them are ignored.
func (h *Holder) Drop(n int, out *engine.Out) {
	var kept []request
	for _, r := range h.requests {
		if r.N >= n || r.Granted {
			kept = append(kept, r)
		} else {
			out.CancelTimer(Mine{r.N})
		}
	}
	h.requests = kept
}

// RunOut handles a request's timer and reports whether the lease has just expired.
func (h *Holder) RunOut(m Mine) (ends bool) {
	held := h.Holds()
	h.requests = slices.DeleteFunc(slices.Clone(h.requests), func(r request) bool { return r.N == m.N })
	return held && !h.Holds()
}

// Holds reports whether the lease is valid.
func (h *Holder) Holds() bool {
	return slices.ContainsFunc(h.requests, func(r request) bool { return r.Granted })
}

// GiveUp releases the lease and cancels all requests. Call it before notifying the grantor.
func (h *Holder) GiveUp(out *engine.Out) {
	h.cancel(h.requests, out)
	h.requests = nil
}

func (h *Holder) cancel(requests []request, out *engine.Out) {
	for _, r := range requests {
		out.CancelTimer(Mine{r.N})
	}
}

// A Grantor grants leases. The zero value has granted none. It is safe to copy by assignment.
type Grantor struct {
	holders []engine.NodeID // nodes whose leases may still be valid, sorted
}

// Grant starts or renews a holder's lease; the caller sends the grant in the same step. After a restart, call it for every possible
// holder and send nothing.
func (g *Grantor) Grant(to engine.NodeID, t Terms, out *engine.Out) {
	if i, had := slices.BinarySearch(g.holders, to); !had {
		g.holders = slices.Insert(slices.Clone(g.holders), i, to)
	}
	out.SetTimer(Over{to}, t.Lasts)
}

// End handles the timer of an expired lease.
func (g *Grantor) End(o Over) { g.forget(o.Holder) }

// GivenUp records that a holder has released its lease.
func (g *Grantor) GivenUp(by engine.NodeID, out *engine.Out) {
	if g.MayHold(by) {
		g.forget(by)
		out.CancelTimer(Over{by})
	}
}

func (g *Grantor) forget(holder engine.NodeID) {
	g.holders = slices.DeleteFunc(slices.Clone(g.holders), func(id engine.NodeID) bool { return id == holder })
}

// MayHold reports whether id's lease may still be valid.
func (g *Grantor) MayHold(id engine.NodeID) bool { return slices.Contains(g.holders, id) }

// Other returns a node other than id that may still hold a lease, or zero if there is none. Grant an exclusive lease only if it is
// zero.
func (g *Grantor) Other(id engine.NodeID) engine.NodeID {
	for _, h := range g.holders {
		if h != id {
			return h
		}
	}
	return 0
}
