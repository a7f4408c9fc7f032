package swim

import (
	"slices"

	"quorumlab/protocols/engine"
)

// timeoutTCP is memberlist's TCPTimeout.
const timeoutTCP = 10 * engine.Second

// A join is a state sync in flight. Op is its command, or 0 if the member is joining on its own and will retry on failure.
type join struct {
	With engine.NodeID
	Op   engine.OpID
}

// exchange starts a periodic push/pull sync with a random live member.
func (m *Member) exchange(out *engine.Out) {
	times := 1
	for n := 32; n < len(m.list); n *= 2 {
		times++
	}
	if m.Params.PushPullInterval == 0 {
		return
	}
	out.SetTimer(pushPullInterval{}, m.Params.PushPullInterval*engine.Duration(times))
	for _, id := range sample(m.others(func(e *entry) bool { return e.State == Alive }), 1, out) {
		out.Aside("% starts a periodic push/pull state sync with %.", m.ID, id)
		out.Send(id, pushPull{List: m.localState()})
	}
}

// localState returns the full member list as updates.
func (m *Member) localState() []news {
	all := make([]news, len(m.list))
	for i, e := range m.list {
		all[i] = news{About: e.ID, State: e.State, Incarnation: e.Incarnation}
	}
	return all
}

// sync merges another member's list. Members that it lists as dead are only suspected here, so that they can refute.
func (m *Member) sync(from engine.NodeID, e *pushPull, out *engine.Out) {
	if e.Answer {
		m.joined(from, out)
	} else {
		out.Send(from, pushPull{m.localState(), true})
	}
	list := slices.Clone(e.List)
	for i := range list {
		list[i].From = m.ID
		if list[i].State == Dead && list[i].About != m.ID {
			list[i].State = Suspect
		}
	}
	m.merge(list, out)
}

// join syncs with a member that need not be in the list.
func (m *Member) join(with engine.NodeID, op engine.OpID, out *engine.Out) {
	if with == m.ID {
		out.Note("% cannot join itself.", m.ID)
		out.Return(op, Unreachable{})
		return
	}
	out.Note("% starts a push/pull state sync with % to join the group.", m.ID, with)
	m.joins = append(m.joins, join{with, op})
	out.SetTimer(tcpTimeout{with}, timeoutTCP)
	out.Send(with, pushPull{List: m.localState()})
}

// joinAny joins through a random peer, after a restart or when added to a running group.
func (m *Member) joinAny(out *engine.Out) {
	others := slices.DeleteFunc(slices.Clone(m.group), func(id engine.NodeID) bool { return id == m.ID })
	for _, id := range sample(others, 1, out) {
		m.join(id, 0, out)
	}
}

func (m *Member) joined(with engine.NodeID, out *engine.Out) {
	m.endJoins(with, out, func(j join) {
		if j.Op != 0 {
			out.Return(j.Op, Joined{})
		}
	})
}

func (m *Member) unreachable(with engine.NodeID, out *engine.Out) {
	m.endJoins(with, out, func(j join) {
		if j.Op != 0 {
			out.Note("%'s join fails: % did not respond.", m.ID, with)
			out.Return(j.Op, Unreachable{})
			return
		}
		out.Note("% gets no response from %, so it retries the join with a random member.", m.ID, with)
		m.joinAny(out)
	})
}

// endJoins removes the pending joins with a member and calls tell for each.
func (m *Member) endJoins(with engine.NodeID, out *engine.Out, tell func(j join)) {
	joins := m.joins
	m.joins = nil
	for _, j := range joins {
		if j.With != with {
			m.joins = append(m.joins, j)
		}
	}
	out.CancelTimer(tcpTimeout{with})
	for _, j := range joins {
		if j.With == with {
			tell(j)
		}
	}
}
