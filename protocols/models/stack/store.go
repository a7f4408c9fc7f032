package stack

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// A store is a database. The leader accepts orders; replicas copy them, and serve reads when the leader cannot.
type store struct {
	engine.Config[Params]
	kept
	station  station.Station[request]
	batching bool // there are orders that have not been replicated yet
	waiting  []pendingAck
	copied   int             // the highest order count that a replica has acknowledged in this epoch
	votes    []engine.NodeID // received while campaigning
}

// kept is a store's persistent state.
type kept struct {
	Epoch int // the latest epoch seen
	Since int // the epoch that Books comes from
	Books books
}

// A pendingAck is an order whose response is held until a replica has at least Orders orders.
type pendingAck struct {
	request
	Orders int
}

func (s *store) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case Get:
		s.admit(request{From: in.From, Call: e.Call, Item: e.Item}, in.Now, out)
	case Put:
		s.admit(request{From: in.From, Call: e.Call, Order: e.Order, Item: e.Item}, in.Now, out)
	case station.Served:
		s.serve(s.station.At(e.Worker), out)
		if next, _ := s.station.Done(s.Params.store(), e.Worker, in.Now); next {
			out.Work(e, s.Params.StoreWork)
		}
	case renew:
		if s.leading() {
			s.replicate(out)
		}
	case Copy:
		s.follow(in.From, e, out)
	case Copied:
		s.handleAck(e, out)
	case silence:
		s.campaign(out)
	case Stand:
		s.vote(in.From, e, out)
	case Follow:
		s.countVote(in.From, e, out)
	}
}

// start loads the persistent state. A store that has lost its disk waits for a copy from its peers, if it has any.
func (s *store) start(e engine.Start, out *engine.Out) {
	if !e.Disk.Get(onDisk, &s.kept) && (!e.Restart || len(s.Peers()) == 0) {
		s.kept = kept{Epoch: 1, Since: 1}
		out.Persist(onDisk, &s.kept)
	}
	switch {
	case len(s.Peers()) == 0:
	case s.leading():
		s.replicate(out)
	default:
		s.resetFailoverTimer(out)
	}
}

// storesMax is the maximum number of stores. Epochs are assigned to them in rotation, so no two can lead in the same epoch.
const storesMax = 3

func (s *store) leading() bool {
	return s.Epoch > 0 && s.Epoch == s.Since && (s.Epoch-1)%storesMax == s.ID.Index()-1
}

// admit queues a request for a worker. Only the leader accepts orders, and a store that is waiting for a full copy also rejects reads.
func (s *store) admit(r request, now engine.Time, out *engine.Out) {
	if r.Order > 0 && !s.leading() || s.Since == 0 {
		out.Send(r.From, No{r.Call})
		return
	}
	worker, refused := s.station.Offer(s.Params.store(), r, 0, now)
	if worker > 0 {
		out.Work(station.Served{Worker: worker}, s.Params.StoreWork)
	}
	for _, r := range refused {
		out.Send(r.From, No{r.Call})
	}
}

func (s *store) serve(r request, out *engine.Out) {
	switch {
	case r.Order == 0:
		out.Send(r.From, Yes{r.Call, s.Books.sold(r.Item)})
		return
	case !s.leading():
		out.Send(r.From, No{r.Call})
		return
	}
	if s.Books.add(r.Item, r.Order) {
		out.Persist(onDisk, &s.kept)
		out.Remember(orderStored, itemLabel(r.Item, r.Order), 0)
		s.scheduleReplication(out)
	}
	s.waiting = append(s.waiting, pendingAck{r, s.Books.count()})
	s.acknowledge(out)
}

// acknowledge responds to every pending order that is sufficiently replicated.
func (s *store) acknowledge(out *engine.Out) {
	var left []pendingAck
	for _, w := range s.waiting {
		waits := s.Params.Copies == sync && len(s.Peers()) > 0
		if waits && s.copied < w.Orders {
			left = append(left, w)
			continue
		}
		out.Observe(Kept{w.Item, w.Order, waits})
		out.Send(w.From, Yes{w.Call, s.Books.sold(w.Item)})
	}
	s.waiting = left
}

// scheduleReplication replicates a new order immediately in sync mode, and otherwise after Lag.
func (s *store) scheduleReplication(out *engine.Out) {
	switch {
	case len(s.Peers()) == 0:
	case s.Params.Copies == sync:
		s.replicate(out)
	case !s.batching:
		s.batching = true
		out.SetTimer(renew{}, s.Params.Lag)
	}
}

// replicate sends all orders to the replicas. They fit in a few ranges; a real database would ship only new log records. It runs at least
// three times per failover timeout.
func (s *store) replicate(out *engine.Out) {
	s.batching = false
	out.Broadcast(s.Peers(), Copy{s.Epoch, s.Books})
	out.SetTimer(renew{}, s.Params.Takeover/3)
}

// handleAck records a replica's progress, or steps down if the replica has seen a later epoch.
func (s *store) handleAck(e Copied, out *engine.Out) {
	if e.Epoch > s.Epoch {
		s.enterEpoch(e.Epoch, out)
	} else if e.Epoch == s.Epoch && s.leading() && e.Orders > s.copied {
		s.copied = e.Orders
		s.acknowledge(out)
	}
}
