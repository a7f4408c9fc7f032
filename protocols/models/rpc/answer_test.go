package rpc

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		eachCaller(&s.Global, 0, func(c *caller) { n += c.late })
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Pause the backend", Verdict: engine.Degraded, Says: "The fault ended 9 s ago, but retries keep n1 overloaded"},
		{Settings: "max-tokens=10", Incidents: "Pause the backend", Verdict: engine.Good, Says: "Requests succeed again"},
	}, func(r *stagetest.Run) { r.Expect("Late responses", count(&r.Snapshot)) })
}

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "transport=grpc seed=254", Idle: 220 * engine.Millisecond, Incidents: "Slow the backend", Verdict: engine.Degraded,
			Says: "Calls succeed for now, but n2 is still slow"},
		{Incidents: "Fail half the calls; Repair everything", Verdict: engine.Good, Says: "more than one attempt", Blames: "command n2 fail share=50%"},
		{Incidents: "lose n2", Verdict: engine.Broken, Says: "charges were acknowledged, and then lost", Blames: "lose n2"},
		{Incidents: "crash n1 + Pause the backend", Verdict: engine.Degraded, Says: "n1 is down, so calls can't get through", Blames: "crash n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 5, func(r *stagetest.Run) {
		calls := slices.DeleteFunc(stagetest.Ops[any](r), func(op sim.Op) bool { return op.Client.Letter() != 'c' })
		r.ExpectSuccess("Success rate", calls, max(2*engine.Second, r.Params.(Params).Deadline))
		r.ExpectP99("p99 latency", calls)
		if r.Params.(Params).Transport == https { // gRPC also retries transparently, and fails attempts without sending them
			r.Expect("Retries", stagetest.Count(r.Past.Sent(Request{}), func(m engine.Moment) bool {
				return m.Value.(Request).Attempt > 1
			}))
			r.Expect("Late responses", lateResponses(r))
		}
		r.CheckCard()
	})
}

// lateResponses counts the responses that arrived after their attempt's timeout, or after their caller had restarted.
func lateResponses(r *stagetest.Run) int {
	type attempt struct {
		caller    engine.NodeID
		call, try int
	}
	sent := map[attempt]engine.Moment{}
	for _, m := range r.Past.Sent(Request{}) {
		sent[attempt{m.Node, m.Value.(Request).Call, m.Value.(Request).Attempt}] = m
	}
	return stagetest.Count(r.Past.Handled(Response{}), func(m engine.Moment) bool {
		request := sent[attempt{m.Node, m.Value.(Response).Call, m.Value.(Response).Attempt}]
		restart := r.Past.Actions().Before(m).From(request).First(func(a engine.Moment) bool { return a.Name == "restart" && a.Node == m.Node })
		return restart.Happened() || engine.Duration(m.At-request.At) >= r.Params.(Params).Deadline
	})
}
