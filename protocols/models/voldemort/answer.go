package voldemort

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storeanswer"
	"quorumlab/protocols/internal/storeanswer/ringanswer"
)

// obsoleteTopic records that a put was rejected and is retried. The text is the master, and the number the operation.
const obsoleteTopic = "obsolete"

// conclude says whether reads have seen the acknowledged writes, and which replicas each waited for.
func conclude(a *engine.Answer) {
	patience := max(3*engine.Second, a.Params.(Params).RoutingTimeout)
	s := storeanswer.New(a, patience, keyAccesses, func(out any) bool { return out == any(Missing{}) || out == any(ObsoleteVersion{}) })
	slops := &ringanswer.Hints{One: "slop", Many: "slops", Delivered: a.Past.Handled(UpdateSlop{})}
	for _, n := range engine.Each[*server](&a.Global) {
		if n.slops > 0 {
			slops.Add(s, n.appendBacklogs(nil)...)
		}
	}
	rejections := a.Past.Remembered(obsoleteTopic)
	a.CountStale("Stale reads")
	s.CountFailed()
	a.Count("Slops", "%", slops.Total()).Noting("to deliver")
	a.Count("Obsolete puts", "%", len(rejections)).Noting("retried")
	ringanswer.CountShare(s, ringOf(&a.Global).places)

	rejected := rejections.Last(nil)
	replicas := ringOf(&a.Global).preferenceList(cmp.Or(s.Key(s.Stuck), s.LatestKey()), a.Params.(Params).ReplicationFactor)
	switch {
	case len(a.Lost) > 0:
		s.LostWrite()
	case len(a.Duplicated) > 0:
		s.DuplicateWrite()
	case len(a.Stale) > 0:
		s.StaleRead("")
	case s.Failing():
		why := storeanswer.But("The key is stored on "+prose.Nodes(replicas), s.Obstacles(s.Stuck.Client, replicas...))
		s.Unavailable("Unavailable", why, "Too few replicas respond to %'s %", s.Stuck.Client, s.Name(s.Stuck))
	case s.Idle():
	case rejected.Event > slops.Began(s) && rejected.N > 0:
		put := a.History.Op(engine.OpID(rejected.N))
		s.Conclude(engine.Good, "Retried", "% rejected %'s % as obsolete", rejected.Text, put.Client, s.Name(put))
		s.Explain("Another write had already used that vector clock, so % read the key again and retried.", put.Client)
		s.BecauseServed(s.Last(func(op engine.Op) bool {
			return op.Client != put.Client && s.Writes(op) && s.Key(op) == s.Key(put) && a.Past.Called(op.ID).Event < rejected.Event
		}))
		s.Because(rejected, "", "% gets ObsoleteVersionException from %, and reads the key again", put.Client, rejected.Text)
		if put.Acknowledged() {
			s.BecauseServed(put)
		}
	default:
		ringanswer.Available(s, replicas, slops)
	}
}

// rememberReplicas records the servers that have responded to a request.
func (r *request) rememberReplicas(client engine.NodeID, out *engine.Out) {
	if !out.Explains() {
		return
	}
	var ids []engine.NodeID
	for i := range r.Slots {
		if r.Slots[i].State == replied {
			ids = append(ids, r.Slots[i].At)
		}
	}
	storeanswer.Respond(out, client, prose.Nodes(ids))
}
