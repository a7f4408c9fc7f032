package dynamo

import (
	"slices"

	"quorumlab/protocols/engine"
)

// get coordinates a get.
func (n *node) get(from engine.NodeID, e GetMsg, out *engine.Out) {
	if n.find(e.Req) >= 0 {
		out.Aside("% ignores a duplicate of a get that is in progress.", n.ID)
		return
	}
	slots := n.slots(e.Key)
	if n.Params.Strict && reached(slots) < n.reads() {
		out.Note("% rejects the get of %: it can reach % of %, and R is %.", n.ID, e.Key, reached(slots), replicaCount(len(slots)), n.reads())
		out.Send(from, UnavailableMsg{Req: e.Req})
		return
	}
	if mine := slices.IndexFunc(slots, func(s slot) bool { return s.At == n.ID }); mine >= 0 {
		slots[mine].Heard, slots[mine].Found = true, n.has(e.Key)
	}
	out.NoteOne(few(e.Req), "% coordinates a get of % for %.", n.ID, e.Key, e.Req.Client)
	n.begin(request{Req: e.Req, By: from, Key: e.Key, Slots: slots}, out)
	n.checkQuorum(e.Req, out)
}

// handleResponse records a replica's response.
func (n *node) handleResponse(from engine.NodeID, req Request, found []Version, out *engine.Out) {
	if n.recordResponse(from, req, found) {
		n.checkQuorum(req, out)
	} else {
		out.Aside("% ignores a late response.", n.ID)
	}
}

// checkQuorum responds once a quorum is reached, and ends the request once all replicas have responded.
func (n *node) checkQuorum(req Request, out *engine.Out) {
	r := &n.requests[n.find(req)]
	if heard := r.heard(); !r.Told && heard >= n.needs(r) {
		r.Told = true
		r.rememberQuorum(out)
		if r.Version != nil {
			out.NoteOne(few(req), "% has a write quorum (% of %) for % = % and acknowledges %'s put.", n.ID, heard, replicaCount(len(r.Slots)), r.Key, r.Version.Value, req.Client)
			out.Observe(Acked{r.Key, r.Version.Write, r.Version.Value, n.needs(r)})
			out.Send(r.By, PutOk{req, *r.Version})
		} else {
			found := r.found()
			if out.Explains() {
				out.NoteOne(few(req), "% has a read quorum (% of %) and returns % to %.", n.ID, heard, replicaCount(len(r.Slots)), siblingsText(found), req.Client)
			}
			out.Send(r.By, GetOk{req, found})
		}
	}
	if r.heard() == len(r.Slots) {
		n.end(req, out)
	}
}

// handleTimeout retries a forwarded put, or contacts fallbacks for the replicas that did not respond.
func (n *node) handleTimeout(req Request, out *engine.Out) {
	if i := n.findForwarded(req); i >= 0 {
		p := n.forwarded[i]
		n.forwarded = slices.Delete(n.forwarded, i, i+1)
		out.Note("% marks % unreachable: the forwarded put timed out.", n.ID, p.To)
		n.markDown(p.To)
		p.Put.Tried = true
		n.put(p.By, p.Put, out)
		return
	}
	i := n.find(req)
	if i < 0 {
		return
	}
	r := &n.requests[i]
	left, over := n.replaceUnresponsive(r, out)
	if r.Version != nil && !n.Params.Strict && len(left) > 0 {
		o := n.open(r.Key, out)
		for _, home := range left {
			o.add(o.hint(home), []Version{*r.Version}, out)
		}
		n.save(o, out)
		out.Note("% stores % = % as a hinted replica for the nodes that did not respond.", n.ID, r.Key, r.Version.Value)
	}
	if over {
		if n.Params.Strict && !r.Told {
			out.Note("% fails the request: too few replicas responded for a quorum.", n.ID)
			out.Send(r.By, UnavailableMsg{req, r.Version != nil})
		}
		n.end(req, out)
	}
	n.scheduleHandoff(out)
}
