// Package callers has the parts of an answer that concern the clients, and that are the same whatever the servers do: which clients are
// stopped, whom they can reach, and what became of one request.
package callers

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
)

func stopped(a *engine.Answer) []engine.NodeID {
	return a.Select(func(m engine.Member) bool { return m.Outside && (m.Down || m.Paused) })
}

func all(a *engine.Answer) []engine.NodeID {
	return a.Select(func(m engine.Member) bool { return m.Outside })
}

// silent returns the running clients that have sent no request since a restart. A closed-loop load ends when a crash takes its request.
func silent(a *engine.Answer) []engine.NodeID {
	return a.Select(func(m engine.Member) bool {
		restart := a.Past.Actions().Last(func(action engine.Moment) bool { return action.Name == "restart" && action.Node == m.ID })
		if !m.Outside || m.Down || m.Paused || !restart.Happened() {
			return false
		}
		for op := range a.Recent(a.History.Count()) {
			if op.Client == m.ID {
				return a.Past.Called(op.ID).Event < restart.Event
			}
		}
		return false
	})
}

// AllStopped reports whether there are clients, and each is down or paused, or has sent nothing since it restarted.
func AllStopped(a *engine.Answer) bool {
	n := len(stopped(a)) + len(silent(a))
	return n > 0 && n == len(all(a))
}

// Apart reports whether two nodes can get no response from each other.
func Apart(a *engine.Answer, from, to engine.NodeID) bool {
	return !cause.Reaches(&a.Snapshot, from, to)
}

// Unreachable reports whether a server is stopped, or is cut off from every running client.
func Unreachable(a *engine.Answer, server engine.NodeID) bool {
	return !cause.Runs(&a.Snapshot, server) || cause.CutOff(&a.Snapshot, server, all(a))
}

// ExplainStopped adds a sentence about the stopped clients to a conclusion, if there are any.
func ExplainStopped(a *engine.Answer) {
	if a.Title == "" {
		return
	}
	if ids := stopped(a); len(ids) > 0 {
		a.Explain("% not running.", prose.NodesThat(ids, "is", "are"))
	}
	if ids := silent(a); len(ids) > 0 {
		a.Explain("% sent no request since restarting.", prose.NodesThat(ids, "has", "have"))
	}
}

// ConcludeIdle concludes that nothing is wrong with the servers, but that every client is stopped.
func ConcludeIdle(a *engine.Answer, lastSuccess engine.Moment) {
	a.Conclude(engine.Good, "No clients", "Every client has stopped, so no requests are sent")
	BecauseLastSuccess(a, lastSuccess)
	a.Because(a.Past.Present(), engine.At(all(a)[0]), "A stopped client sends nothing, so nothing fails either")
}

// BecauseLastSuccess adds the latest acknowledgment as a step.
func BecauseLastSuccess(a *engine.Answer, m engine.Moment) {
	a.Because(m, "", "% gets the last successful response so far", m.Node)
}

// BecauseSent adds the call of an operation that is still open as a step. It does nothing for any other, or for the zero Op.
func BecauseSent(a *engine.Answer, op engine.Op) {
	if op.ID != 0 && !op.Acknowledged() && !op.Failed() {
		a.Because(a.Past.Called(op.ID), "", "% starts a request that has had no response since", op.Client)
	}
}

// A Delay is a client's operation that was acknowledged late. The zero value stands for none.
type Delay struct {
	Called, Returned engine.Moment
	Took             engine.Duration
}

// LastDelay returns the last acknowledged operation that took longer than usual after any fault, and that matches; a nil match accepts
// any. Of several that waited at the same time, it is the slowest. It leaves out those whose own client was paused, because they say
// nothing about the servers.
func LastDelay(a *engine.Answer, usual engine.Duration, match func(engine.Op) bool) (last Delay) {
	actions := a.Past.Actions()
	fault := actions.First(cause.IsFault)
	for id := engine.OpID(1); fault.Happened() && int(id) <= a.History.Count(); id++ {
		op, called, returned := a.History.Op(id), a.Past.Called(id), a.Past.Returned(id)
		took := cause.Between(called, returned)
		late := op.Acknowledged() && took > usual && returned.Event > fault.Event
		if !late || match != nil && !match(op) || !a.Member(op.Client).Outside {
			continue
		}
		resumes := func(m engine.Moment) bool { return m.Name == "resume" && m.Node == op.Client }
		supersedes := called.Event > last.Returned.Event || took > last.Took
		if supersedes && !actions.From(called).Before(returned).First(resumes).Happened() {
			last = Delay{called, returned, took}
		}
	}
	return last
}

// Conclude says that the servers respond again after the delay.
func (d Delay) Conclude(a *engine.Answer) {
	a.Conclude(engine.Good, "Responding again", "A request waited %, but requests succeed again", d.Took)
	d.Because(a)
}

// Because adds two steps: the call, and the late response.
func (d Delay) Because(a *engine.Answer) {
	a.Because(d.Called, "", "% starts a request, and gets no response in time", d.Called.Node)
	a.Because(d.Returned, "", "%'s request succeeds after %", d.Called.Node, d.Took)
}

// ConcludeLostDisk explains the lost writes of a system that keeps each on one node of a role, if such a node has lost its disk.
// Otherwise it draws no conclusion. noun names a write, and detail says why there was no other copy.
func ConcludeLostDisk(a *engine.Answer, role, noun, detail string) {
	wipes := func(m engine.Moment) bool { return m.Name == "lose" && a.Member(m.Node).Role == role }
	wiped := a.Past.Actions().First(wipes)
	if !wiped.Happened() {
		return
	}
	a.Conclude(engine.Broken, "Data lost", "% lost with a disk", say.Count(len(a.Lost), "acknowledged "+noun+" was", "acknowledged "+noun+"s were"))
	a.Explain("%", detail)
	acknowledged := a.Past.Returned(a.Lost[0].Op)
	a.Because(acknowledged, "", "%'s % is acknowledged", acknowledged.Node, noun)
	a.Because(a.Past.Present(), engine.At(acknowledged.Node), "That % can no longer be recovered", noun)
}
