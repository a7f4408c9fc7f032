package espresso

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lease"
)

// A helix is the Helix controller, which assigns masters and slaves. All of its state is persisted.
type helix struct {
	engine.Config[Params]
	cluster
	leases lease.Grantor // the live sessions
}

type cluster struct {
	Sessions   []session
	Partitions []partition
	Told       ExternalView
}

// A session is Helix's view of a storage node.
type session struct {
	Node     engine.NodeID
	N        int // session number
	Up       bool
	Beat     int // its latest heartbeat
	Replicas []Replica
}

type partition struct {
	Nodes      []engine.NodeID // the replicas, with the preferred master first
	Master     engine.NodeID   // the node told to be master, or 0
	Generation int
	Next       engine.NodeID // the target of a rebalance, or 0
}

const diskCluster = "cluster"

func (h *helix) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		h.start(e, out)
	case CurrentState:
		h.heartbeat(in.From, e, out)
	case lease.Over:
		h.expire(e, out)
	case Rebalance:
		h.rebalance(in.Op, e, out)
	case Spectate:
		out.Send(in.From, h.Told)
	}
}

func (h *helix) start(e engine.Start, out *engine.Out) {
	if !e.Disk.Get(diskCluster, &h.cluster) {
		h.deploy()
	}
	for _, s := range h.Sessions {
		if s.Up {
			h.leases.Grant(s.Node, h.Params.terms(), out)
		}
	}
}

// deploy sets up the initial assignment.
func (h *helix) deploy() {
	nodes := h.Of('n')
	h.Told = firstView(&h.Params, nodes)
	for _, id := range nodes {
		s := session{Node: id, N: 1, Up: true}
		for i := range h.Told.Places {
			r := Replica{}
			if h.Told.Places[i].Master == id {
				r = Replica{Master, 1}
			} else if slices.Contains(h.Told.Places[i].Slaves, id) {
				r.State = Slave
			}
			s.Replicas = append(s.Replicas, r)
		}
		h.Sessions = append(h.Sessions, s)
	}
	for i := range h.Told.Places {
		all := h.Params.nodesOf(i+1, nodes)
		h.Partitions = append(h.Partitions, partition{Nodes: all, Master: all[0], Generation: 1})
	}
}

func (h *helix) session(id engine.NodeID) *session {
	i := slices.IndexFunc(h.Sessions, func(s session) bool { return s.Node == id })
	if i < 0 {
		i = len(h.Sessions)
		h.Sessions = append(h.Sessions, session{Node: id, Replicas: make([]Replica, h.Params.Partitions)})
	}
	return &h.Sessions[i]
}

// heartbeat handles a node's state report, which renews its session.
func (h *helix) heartbeat(from engine.NodeID, e CurrentState, out *engine.Out) {
	s, n := h.session(from), e.Beat/beats
	switch {
	case n < s.N || n == s.N && !s.Up:
		out.Send(from, Expired{n, s.N + 1})
		return
	case n > s.N:
		out.Note("% registers a new session for %.", h.ID, from)
		h.vacate(from)
		s.N, s.Up = n, true
	case e.Beat <= s.Beat:
		out.Aside("% ignores an out-of-order heartbeat from %.", h.ID, from)
		return
	}
	s.Beat, s.Replicas = e.Beat, e.Replicas
	h.leases.Grant(from, h.Params.terms(), out)
	out.Send(from, Alive{e.Beat})
	h.plan(from, out)
}

// expire ends a silent node's session. Its replicas count as offline.
func (h *helix) expire(e lease.Over, out *engine.Out) {
	h.leases.End(e)
	if s := h.session(e.Holder); s.Up {
		out.Note("% expires %'s session: no heartbeat for %.", h.ID, s.Node, h.Params.Session)
		out.Chapter("%'s session expires", s.Node)
		out.Remember(expiredTopic, "", int64(s.Node))
		s.Up = false
		h.vacate(s.Node)
		h.plan(0, out)
	}
}

// vacate removes a node as master of all its partitions.
func (h *helix) vacate(id engine.NodeID) {
	for i := range h.Partitions {
		if p := &h.Partitions[i]; p.Master == id {
			p.Master = 0
		}
	}
}

// plan assigns a master to each partition that needs one. It also resends any state transitions that from has not carried out.
func (h *helix) plan(from engine.NodeID, out *engine.Out) {
	for i := range h.Partitions {
		p := &h.Partitions[i]
		if from != 0 && h.session(from).Replicas[i].State == Offline {
			out.Send(from, StateTransition{h.session(from).N, i + 1, Slave, 0})
		}
		if p.Master != 0 && !h.steppedDown(i) {
			h.resendTransition(i, from, out)
			if p.Next == 0 || !h.Params.TwoMasters {
				continue
			}
		}
		p.Master = 0
		if next := h.choose(i); next != 0 {
			p.Master, p.Next = next, 0
			p.Generation++
			out.Note("% chooses % as the master of partition % for generation %.", h.ID, next, i+1, p.Generation)
			out.Send(next, StateTransition{h.session(next).N, i + 1, Master, p.Generation})
		}
	}
	h.publish(out)
	out.Persist(diskCluster, h.cluster)
}

// steppedDown reports whether partition i's master has confirmed that it gave up the role.
func (h *helix) steppedDown(i int) bool {
	p := &h.Partitions[i]
	r := h.session(p.Master).Replicas[i]
	return r.State != Master && (r.State != Slave || r.Generation >= p.Generation)
}

// resendTransition tells a master again to take the role, or to step down if a rebalance is pending.
func (h *helix) resendTransition(i int, from engine.NodeID, out *engine.Out) {
	p := &h.Partitions[i]
	s := h.session(p.Master)
	switch {
	case from != 0 && from != p.Master:
	case p.Next != 0:
		out.Send(p.Master, StateTransition{s.N, i + 1, Slave, p.Generation})
	case s.Replicas[i].State != Master:
		out.Send(p.Master, StateTransition{s.N, i + 1, Master, p.Generation})
	}
}

// choose returns the next master: the rebalance target, or else the slave that masters the fewest partitions. It returns 0 if there is none.
func (h *helix) choose(i int) (best engine.NodeID) {
	p, fewest := &h.Partitions[i], 0
	for _, id := range p.Nodes {
		if !h.isSlave(i, id) {
			continue
		}
		if id == p.Next {
			return id
		}
		masters := 0
		for j := range h.Partitions {
			if h.Partitions[j].Master == id {
				masters++
			}
		}
		if best == 0 || masters < fewest {
			best, fewest = id, masters
		}
	}
	return best
}

func (h *helix) isSlave(i int, id engine.NodeID) bool {
	s := h.session(id)
	return s.Up && s.Replicas[i].State == Slave
}

// rebalance moves the mastership of partitions. Each new master is promoted after the old one steps down.
func (h *helix) rebalance(op engine.OpID, e Rebalance, out *engine.Out) {
	changed := 0
	for i := range h.Partitions {
		p := &h.Partitions[i]
		to := e.To
		if to == 0 {
			to = p.Nodes[0]
		}
		if (e.Partition == 0 || e.Partition == i+1) && slices.Contains(p.Nodes, to) && p.Master != 0 && p.Master != to && h.isSlave(i, to) {
			out.Note("% starts moving the mastership of partition % from % to %.", h.ID, i+1, p.Master, to)
			p.Next = to
			changed++
		}
	}
	if changed == 0 {
		out.Return(op, NoChange{})
		return
	}
	out.Return(op, Rebalanced{changed})
	h.plan(0, out)
}

// publish sends the routing table to the router if it has changed.
func (h *helix) publish(out *engine.Out) {
	places, changed := make([]Place, len(h.Partitions)), false
	for i := range places {
		p := &h.Partitions[i]
		if p.Master != 0 && h.session(p.Master).Replicas[i] == (Replica{Master, p.Generation}) {
			places[i].Master = p.Master
		}
		for _, id := range p.Nodes {
			if id != p.Master && h.isSlave(i, id) {
				places[i].Slaves = append(places[i].Slaves, id)
			}
		}
		was := &h.Told.Places[i]
		changed = changed || places[i].Master != was.Master || !slices.Equal(places[i].Slaves, was.Slaves)
	}
	if changed {
		h.Told = ExternalView{h.Told.Version + 1, places}
		out.Broadcast(h.Of('o'), h.Told)
	}
}
