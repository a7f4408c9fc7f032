package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/version"
)

// A forwarded put is waiting for another coordinator's response.
type forwarded struct {
	Put PutMsg
	By  engine.NodeID // the client to respond to
	To  engine.NodeID
}

// put coordinates a put if this node is among the key's first N reachable nodes, and otherwise forwards it. A put is not forwarded twice.
func (n *node) put(from engine.NodeID, e PutMsg, out *engine.Out) {
	if n.find(e.Req) >= 0 || n.findForwarded(e.Req) >= 0 {
		out.Aside("% ignores a duplicate of a put that is in progress.", n.ID)
		return
	}
	slots := n.slots(e.Key)
	if len(slots) == 0 {
		out.Note("% drops the put: it does not know the ring yet.", n.ID)
		return
	}
	mine := slices.IndexFunc(slots, func(s slot) bool { return s.At == n.ID })
	if mine < 0 && from.Letter() != 'n' && n.forward(forwarded{e, from, 0}, slots, out) {
		return
	}
	if n.Params.Strict && (mine < 0 || reached(slots) < n.writes()) {
		out.Note("% rejects the put of %: it can reach % of %, and W is %.", n.ID, e.Key, reached(slots), replicaCount(len(slots)), n.writes())
		out.Send(from, UnavailableMsg{e.Req, e.Tried})
		return
	}
	if mine < 0 {
		mine = len(slots) - 1
		slots[mine].At, slots[mine].Alone = n.ID, false
	}
	n.coordinate(from, e, slots, mine, out)
}

// forward sends a put to the first eligible coordinator. It returns false if there is none.
func (n *node) forward(p forwarded, slots []slot, out *engine.Out) bool {
	first := slices.IndexFunc(slots, func(s slot) bool { return !s.Alone })
	if first < 0 {
		return false
	}
	p.To = slots[first].At
	out.NoteOne(few(p.Put.Req), "% is not % in the preference list for %, so it forwards the put to %.", n.ID, firstNodes(n.Params.N), p.Put.Key, p.To)
	n.forwarded = append(n.forwarded, p)
	out.Send(p.To, p.Put)
	out.SetTimer(slow(p.Put.Req), forwardTimeoutFactor*n.Params.Slow)
	return true
}

func firstNodes(n int) string {
	if n == 1 {
		return "first"
	}
	return say.Sprintf("among the top %d", n)
}

func replicaCount(n int) string { return say.Count(n, "replica", "replicas") }

// forwardTimeoutFactor multiplies the response timeout for a forwarded put, because the coordinator may have to wait out timeouts of its
// own.
const forwardTimeoutFactor = 3

// relayResponse returns the response to a forwarded put to its client.
func (n *node) relayResponse(req Request, answer any, out *engine.Out) {
	if i := n.findForwarded(req); i >= 0 {
		out.Send(n.forwarded[i].By, answer)
		n.forwarded = slices.Delete(n.forwarded, i, i+1)
		out.CancelTimer(slow(req))
	}
}

func (n *node) findForwarded(req Request) int {
	return slices.IndexFunc(n.forwarded, func(p forwarded) bool { return p.Put.Req == req })
}

// coordinate creates the new version, persists it locally and then sends it to the other replicas (§4.5).
func (n *node) coordinate(from engine.NodeID, e PutMsg, slots []slot, mine int, out *engine.Out) {
	o := n.open(e.Key, out)
	v := n.version(o, e)
	set := &o.Versions
	if home := slots[mine].Home; home != n.ID {
		set = o.hint(home)
	}
	o.add(set, []Version{v}, out)
	for _, s := range slots {
		if s.Alone && !n.Params.Strict {
			o.add(o.hint(s.Home), []Version{v}, out)
		}
	}
	n.save(o, out)
	observeKept(e.Key, []Version{v}, out)
	if out.Explains() {
		out.NoteOne(few(e.Req), "% coordinates %'s put and writes % = % with vector clock %.", n.ID, e.Req.Client, e.Key, v.Value, v.clock())
	}
	slots[mine].Heard = true
	n.begin(request{Req: e.Req, By: from, Key: e.Key, Version: &v, Slots: slots}, out)
	n.checkQuorum(e.Req, out)
	n.scheduleHandoff(out)
}

// version creates the version for a put. A retried put gets its earlier version, if that is still stored here.
func (n *node) version(o *object, e PutMsg) Version {
	all := o.all()
	if i := slices.IndexFunc(all, func(v Version) bool { return v.Write == e.Write && v.Dot.Node == n.ID }); i >= 0 {
		return all[i]
	}
	o.Count++
	if n.Params.ForgetsCount {
		o.Count = 1
		for i := range all {
			o.Count = max(o.Count, all[i].Past.Seen.With(all[i].Dot).Next(n.ID).N)
		}
	}
	v := Version{Write: e.Write, Value: e.Value, Dot: version.Dot{Node: n.ID, N: o.Count}, Past: e.Past.truncate(n.Params.ClockMax - 1)}
	if n.Params.PlainClocks {
		for i := 1; i < o.Count; i++ {
			v.Past.Seen = v.Past.Seen.With(version.Dot{Node: n.ID, N: i})
		}
	}
	return v
}

// store persists a coordinator's version, as a replica or as a hint for another node.
func (n *node) store(from engine.NodeID, e Store, out *engine.Out) {
	if e.For == 0 || e.For == n.ID {
		n.take(e.Key, []Version{e.Version}, out)
		out.Aside("% stores %.", n.ID, e.Version.Value)
	} else {
		if len(n.hintCounts) == 0 {
			out.Chapter("% stores a hint", n.ID)
		}
		o := n.open(e.Key, out)
		if o.add(o.hint(e.For), []Version{e.Version}, out) {
			n.save(o, out)
		}
		observeKept(e.Key, []Version{e.Version}, out)
		out.Note("% stores % = % for %, which is unreachable (hinted handoff).", n.ID, e.Key, e.Version.Value, e.For)
		n.markDown(e.For)
		n.scheduleHandoff(out)
	}
	out.Send(from, Stored{e.Req})
}
