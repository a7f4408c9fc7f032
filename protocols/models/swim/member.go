package swim

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/engine/order"
)

// A Member is one node of the group, with its local view of the membership.
type Member struct {
	engine.Config[Params]
	setup

	list    []entry // all known members, including this one, sorted by ID
	probing probing
	round   []engine.NodeID // members not yet probed in this round
	seq     int             // sequence number of the last ping
	relays  []relay         // indirect probes in flight on behalf of other members

	suspicions []suspicion
	queue      []broadcast
	gossips    bool   // the gossip timer is running
	joins      []join // in flight

	changes []Change
	changed bool // the member list changed in this step
}

// A setup holds the arguments that a Member was created with.
type setup struct {
	canon.Const
	group          []engine.NodeID
	reportsChanges bool // an embedding engine polls Changes
}

// An entry is the local view of one member.
type entry struct {
	ID          engine.NodeID
	State       State
	Incarnation int
}

func (m *Member) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		m.start(e.Restart || m.Joining, out)
	case ping:
		out.Send(in.From, ackResp{e.Seq, m.take()})
		m.merge(e.News, out)
	case ackResp:
		m.handleAck(e.Seq, in.From, out)
		m.merge(e.News, out)
	case indirectPing:
		m.relay(in.From, &e, out)
		m.merge(e.News, out)
	case nackResp:
		out.Aside("% receives a nack: %'s indirect probe failed too.", m.ID, in.From)
		m.merge(e.News, out)
	case compound:
		m.merge(e.News, out)
	case pushPull:
		m.sync(in.From, &e, out)
	case Join:
		m.join(e.With, in.Op, out)
	default:
		m.fired(e, out)
	}
	if !m.changed {
		out.Stays()
	}
	m.changed = false
}

// fired handles a timer.
func (m *Member) fired(timer any, out *engine.Out) {
	switch t := timer.(type) {
	case probeInterval:
		m.endPeriod(out)
		m.probe(out)
	case probeTimeout:
		m.probeIndirectly(out)
	case relayTimeout:
		m.sendNack(t.Seq, out)
	case suspicionTimeout:
		m.suspicionTimerFired(t.Member, out)
	case gossipInterval:
		m.gossip(out)
	case gossipToDead:
		m.forget(t.Member)
	case pushPullInterval:
		m.exchange(out)
	case tcpTimeout:
		m.unreachable(t.With, out)
	}
}

// start fills the member list at the start of a run. A restarted or added member knows only itself and joins through a random peer.
func (m *Member) start(late bool, out *engine.Out) {
	m.changed = true
	m.list = []entry{{ID: m.ID, Incarnation: 1}}
	out.Observe(Incarnated{Incarnation: 1})
	out.SetTimerIn(probeInterval{}, engine.Between(0, m.Params.ProbeInterval))
	if m.Params.PushPullInterval > 0 {
		out.SetTimerIn(pushPullInterval{}, engine.Between(0, m.Params.PushPullInterval))
	}
	if late {
		m.enqueue(news{About: m.ID, Incarnation: 1}, out)
		m.joinAny(out)
		return
	}
	for _, id := range m.group {
		if id != m.ID {
			m.add(id, 1)
		}
	}
}

// position returns the index at which a member is in the list, or would be inserted.
func (m *Member) position(id engine.NodeID) int {
	from, to := 0, len(m.list)
	for from < to {
		if middle := (from + to) / 2; m.list[middle].ID < id {
			from = middle + 1
		} else {
			to = middle
		}
	}
	return from
}

// find returns a member's entry, or nil if it is not in the list.
func (m *Member) find(id engine.NodeID) *entry {
	if i := m.position(id); i < len(m.list) && m.list[i].ID == id {
		return &m.list[i]
	}
	return nil
}

// add inserts a member into the list.
func (m *Member) add(id engine.NodeID, incarnation int) {
	m.list = order.Insert(m.list, m.position(id), entry{ID: id, Incarnation: incarnation})
}

// forget removes a member from the list if it is still dead.
func (m *Member) forget(id engine.NodeID) {
	if e := m.find(id); e != nil && e.State == Dead {
		i := m.position(id)
		m.list = append(m.list[:i], m.list[i+1:]...)
		m.changed = true
	}
}

// others returns the IDs of the other members that satisfy fit.
func (m *Member) others(fit func(e *entry) bool) []engine.NodeID {
	ids := make([]engine.NodeID, 0, len(m.list))
	for i := range m.list {
		if e := &m.list[i]; e.ID != m.ID && fit(e) {
			ids = append(ids, e.ID)
		}
	}
	return ids
}

// sample returns n of the ids at random, or all of them if there are at most n. It reorders ids.
func sample(ids []engine.NodeID, n int, out *engine.Out) []engine.NodeID {
	if len(ids) <= n {
		return ids
	}
	for i := range n {
		j := i + out.Choose(len(ids)-i)
		ids[i], ids[j] = ids[j], ids[i]
	}
	return ids[:n]
}

// few reports whether the group is small enough to narrate every member's steps.
func (m *Member) few() bool { return len(m.group) <= 12 }
