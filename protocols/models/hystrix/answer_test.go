package hystrix

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*caller](&s.Global) {
			n += x.events[FallbackSuccess]
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Hang the dependency", Verdict: engine.Degraded, Says: "The circuit is open, so calls get the fallback at once. It opened 4."},
		{Settings: "fallback=none", Incidents: "Hang the dependency", Verdict: engine.Degraded, Says: "92 calls got an error"},
		{Incidents: "Fail 30% of calls", Verdict: engine.Degraded, Says: "The circuit is closed"},
		{Incidents: "Hang the dependency; Repair everything", Verdict: engine.Good, Says: "until a probe succeeded"},
	}, func(r *stagetest.Run) { r.Expect("Fallbacks served", count(&r.Snapshot)) })
}

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "command s1 fail share=5%", Verdict: engine.Degraded, Says: "The circuit is closed, although"},
		{Incidents: "crash n1 + Hang the dependency", Verdict: engine.Degraded,
			Says: "n1 is down, so calls get neither a response nor a fallback", Blames: "crash n1"},
		{Incidents: "crash n1 + restart n1", Verdict: engine.Good, Says: "Requests succeed again, after", Blames: "crash n1"},
		{Incidents: "Kill the dependency; Spike the traffic", Verdict: engine.Degraded,
			Says: "The circuit is open", Blames: "crash s1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 10, func(r *stagetest.Run) {
		responses := r.Past.Handled(Response{})
		toClients := func(match func(Response) bool) int {
			return stagetest.Count(responses, func(m engine.Moment) bool { return m.Node.Letter() == 'c' && match(m.Value.(Response)) })
		}
		gets := stagetest.Ops[Get](r)
		fallbacks := stagetest.Count(gets, func(op sim.Op) bool { _, is := op.Out.(FellBack); return is })
		r.Expect("Fallbacks served", fallbacks)
		r.Expect("Errors returned", stagetest.Count(gets, stagetest.Failed)-fallbacks)
		if !slices.ContainsFunc(gets, func(op sim.Op) bool { return op.Out == any(GaveUp{}) }) { // no response came too late
			r.Expect("Fallbacks served", toClients(func(m Response) bool { return m.Fallback == FallbackSuccess }))
			r.Expect("Short-circuited", toClients(func(m Response) bool { return m.Run == ShortCircuited }))
		}

		checkCircuit(r)
		r.CheckCard()
	})
}

// checkCircuit compares the circuit's state with what the caller did with the latest call: only a closed circuit, or a probe, lets one through.
func checkCircuit(r *stagetest.Run) {
	call := r.Past.Handled(Request{}).Last(func(m engine.Moment) bool { return m.Node.Letter() == 'n' })
	change := max(r.Past.Remembered(circuitChanged).Last(nil).Event, r.Past.Actions().Last(engine.Is("crash", "restart")).Event)
	if call.Event <= change || r.Params.(Params).Fallback == fromDatabase { // the database would delay the response
		return
	}
	response := r.Past.Sent(Response{}).From(call).First(func(m engine.Moment) bool { return m.Event == call.Event })
	shorted := response.Happened() && response.Value.(Response).Run == ShortCircuited
	if state := r.Counter("Circuit").Value; state != "half-open" && shorted != (state == "open") {
		r.Errorf("the circuit is %s, but the latest call's response was %v", state, response.Value)
	}
}
