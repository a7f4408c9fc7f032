package eureka

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A server keeps its own registry and replicates client requests to its peers.
type server struct {
	engine.Config[Params]
	registry
	changes []change // the delta queue: changes of the last 3 minutes, oldest first
	forgot  int      // changes dropped from the queue so far

	cached bool // the response cache has been filled
	answer snapshot

	phase string // syncing, waiting or open
	syncs int    // attempts to copy a peer's registry

	newPeers []engine.NodeID // servers added since it started
}

// A snapshot is the content of the response cache.
type snapshot struct {
	Instances []engine.NodeID
	Changes   []change
}

// The phases of a server.
const (
	syncing = "syncing" // trying to copy a peer's registry; serves no requests
	waiting = "waiting" // found no registry to copy; rejects fetches
	open    = "open"
)

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch in.Event.(type) {
	case engine.Start, Applications, sync:
		s.begin(in, out)
		return
	}
	if in.From.Letter() == s.ID.Letter() && !slices.Contains(s.Members, in.From) && !slices.Contains(s.newPeers, in.From) {
		s.newPeers = append(s.newPeers, in.From)
	}
	if s.phase == syncing {
		out.Aside("% ignores the request: it is still syncing its registry.", s.ID)
		out.Stays()
		return
	}
	switch e := in.Event.(type) {
	case Register:
		s.register(in.From, out)
		s.replicate(register, in.From, out)
		out.Send(in.From, Status{e.Request, noContent})
	case Renew:
		s.answerTo(in.From, e.Request, renew, s.renew(in.From, out), out)
		out.Stays()
	case Cancel:
		s.answerTo(in.From, e.Request, cancel, s.cancel(in.From, out), out)
	case Fetch:
		s.serveFetch(in.From, e, out)
		out.Stays()
	case Replicate:
		s.applyReplicated(in.From, e, out)
	case Missing:
		if _, known := s.find(e.Instance); known {
			out.Send(in.From, Replicate{register, e.Instance})
		}
		out.Stays()
	case ready:
		out.Note("% starts serving registry fetches.", s.ID)
		s.phase = open
	default:
		s.tick(in, out)
	}
}

// tick handles the periodic and lease timers.
func (s *server) tick(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case expire:
		if at, found := s.find(e.Instance); found {
			out.Aside("%'s lease expires on %.", e.Instance, s.ID)
			out.Remember(memoExpired, e.Instance.String(), 0)
			s.leases[at].Expired = true
		}
		out.Stays()
	case minute:
		out.SetTimer(minute{}, sample)
		s.endMinute(out)
	case evict:
		out.SetTimer(evict{}, s.Params.EvictionInterval)
		s.sweep(out)
	case cache:
		out.SetTimer(cache{}, s.Params.ResponseCacheUpdate)
		if s.cached {
			s.answer = s.snapshot()
		}
		out.Stays()
	case forget:
		if n := e.Change - s.forgot; n > 0 {
			s.changes, s.forgot = slices.Clone(s.changes[n:]), e.Change
		}
		out.Stays()
	case threshold:
		out.SetTimer(threshold{}, updateInterval)
		s.updateThreshold(out)
	}
}

// scheduleExpiry restarts a lease's expiry timer. With LeaseBug, a renewed lease lasts twice as long.
func (s *server) scheduleExpiry(id engine.NodeID, renewed bool, out *engine.Out) {
	long := s.Params.LeaseDuration
	if renewed && s.Params.LeaseBug {
		long *= 2
	}
	out.SetTimer(expire{id}, long)
}

func (s *server) register(id engine.NodeID, out *engine.Out) {
	if s.registry.register(id) {
		out.Note("% registers %.", s.ID, id)
	} else {
		out.Stays()
	}
	s.scheduleExpiry(id, false, out)
	s.change(change{Instance: id}, out)
}

func (s *server) renew(id engine.NodeID, out *engine.Out) (known bool) {
	if known = s.registry.renew(id); known {
		s.scheduleExpiry(id, true, out)
	}
	return known
}

func (s *server) cancel(id engine.NodeID, out *engine.Out) (known bool) {
	if known = s.registry.cancel(id); known {
		out.Note("% removes %, which canceled its lease.", s.ID, id)
		s.leaseRemoved(id, out)
	}
	return known
}

// leaseRemoved cancels a removed lease's timer and adds the removal to the delta queue.
func (s *server) leaseRemoved(id engine.NodeID, out *engine.Out) {
	out.CancelTimer(expire{id})
	s.change(change{Instance: id, Gone: true}, out)
}

func (s *server) change(c change, out *engine.Out) {
	s.changes = append(slices.Clone(s.changes), c)
	out.SetTimer(forget{s.forgot + len(s.changes)}, deltaRetention)
}

// answerTo responds to a renewal or cancellation, and replicates it if the instance is known.
func (s *server) answerTo(id engine.NodeID, request int, action Action, known bool, out *engine.Out) {
	if !known {
		out.Send(id, Status{request, notFound})
		return
	}
	out.Send(id, Status{request, ok})
	s.replicate(action, id, out)
}

func (s *server) replicate(action Action, id engine.NodeID, out *engine.Out) {
	out.Broadcast(s.Peers(), Replicate{action, id})
	for _, peer := range s.newPeers {
		out.Send(peer, Replicate{action, id})
	}
}

// applyReplicated applies an action from a peer without replicating it further.
func (s *server) applyReplicated(from engine.NodeID, r Replicate, out *engine.Out) {
	switch r.Action {
	case register:
		s.register(r.Instance, out)
	case cancel:
		s.cancel(r.Instance, out)
	default:
		if !s.renew(r.Instance, out) {
			out.Send(from, Missing{r.Instance})
		}
		out.Stays()
	}
}

func (s *server) snapshot() snapshot {
	ids := make([]engine.NodeID, len(s.leases))
	for i, l := range s.leases {
		ids[i] = l.Instance
	}
	return snapshot{ids, s.changes}
}

// serveFetch responds to a caller from the response cache. A peer, which uses request ID 0, gets the live registry.
func (s *server) serveFetch(to engine.NodeID, f Fetch, out *engine.Out) {
	switch {
	case f.Request == 0:
		out.Send(to, Applications{0, s.snapshot().Instances})
		return
	case s.phase == waiting:
		out.Send(to, Status{f.Request, forbidden})
		return
	case !s.cached:
		s.cached, s.answer = true, s.snapshot()
	}
	if f.Delta {
		out.Send(to, Delta{f.Request, s.answer.Changes, len(s.answer.Instances)})
	} else {
		out.Send(to, Applications{f.Request, s.answer.Instances})
	}
}
