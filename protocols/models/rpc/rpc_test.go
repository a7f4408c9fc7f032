package rpc

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

// withDeadline returns parameters with a 1 s deadline, because a call without one may wait forever.
func withDeadline(change func(p *Params)) Params {
	p := defaults()
	p.Deadline = engine.Second
	change(&p)
	return p
}

// flooded reports whether a service is still sending a stream over HTTP. Abandoned streams keep its workers busy, and on a
// network that reorders messages, clients resubscribe faster than those streams end.
func flooded(g *engine.Global) bool {
	for _, s := range engine.Each[*service](g) {
		if s.Params.Transport == https && slices.ContainsFunc(s.jobs, func(j *job) bool { return j.Ask.Method == subscribe }) {
			return true
		}
	}
	return false
}

// pushedBack reports whether a visitor's HTTP call is waiting out a server pushback, which may last an hour. A pushback resets the
// backoff count.
func pushedBack(g *engine.Global) bool {
	for _, c := range engine.Each[*clientPool](g) {
		if c.Params.Transport == https && slices.ContainsFunc(c.calls, func(x *call) bool { return x.Paused && x.Pauses.Made == 0 }) {
			return true
		}
	}
	return false
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Within(10*engine.Minute), enginetest.Unless(func(g *engine.Global) bool { return flooded(g) || pushedBack(g) }), enginetest.Params(
		withDeadline(func(p *Params) { p.Tries, p.Keys = 3, onDisk }),
		withDeadline(func(p *Params) { p.Transport, p.Tries = https, 3 }),
		withDeadline(func(p *Params) { p.Hedge, p.Shape = 15*engine.Millisecond, fan }),
		withDeadline(func(p *Params) { p.Workers, p.Queue, p.Discipline, p.Throttle = 1, 2, "codel", 2_000_000 }),
	), enginetest.Reconfigures(), enginetest.Recovers(recovery(grpc, 12*engine.Second)), enginetest.Recovers(recovery(https, 2*engine.Second)))
}

// recovery is bounded over HTTP by three attempts that time out. Over gRPC it is bounded by the connection backoff, which after an outage
// of 15 s is at most 1.2 × (0.6 × 15 s + 1 s).
func recovery(transport string, within engine.Duration) enginetest.Recovery {
	return enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster rpc visitors=3 deadline=500ms tries=3 backoff=20ms..200ms keys=disk takes=10ms seed=1 transport=" + transport +
			"\nload c1 charge every=250ms\nload c2 update every=500ms\nload c3 subscribe every=500ms\nrun 1s",
		Within: within,
		Window: 3 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			if o.Role == "service" && !o.Returned && (client == "c1" || o.Node == engine.ID('n', 2)) {
				return "a service has no replica"
			}
			return ""
		},
	}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}
