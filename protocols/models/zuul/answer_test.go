package zuul

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*gateway](&s.Global) {
			n += x.refused
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Slow /pictures", Verdict: engine.Broken, Says: "/pictures fills the gateway, so 100% of /checkout"},
		{Settings: "max-connections=20", Incidents: "Slow /pictures", Verdict: engine.Degraded, Says: "/checkout keeps working"},
	}, func(r *stagetest.Run) { r.Expect("Shed (429)", count(&r.Snapshot)) })
}

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate o1 + Slow /pictures", Verdict: engine.Degraded, Says: "100% of all requests fail"},
		{Incidents: "crash n1 + Kill /pictures", Verdict: engine.Degraded,
			Says: "n1 is down, so no route can be reached", Blames: "crash n1"},
		{Incidents: "Kill /pictures + Hang /checkout", Verdict: engine.Degraded,
			Says: "100% of /pictures requests fail", Blames: "crash o2"},
		{Settings: "connect-timeout=500ms", Incidents: "Kill /pictures + Hang /checkout + restart o2", Verdict: engine.Good,
			Says: "Every route works again"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 4, func(r *stagetest.Run) {
		asks := stagetest.Ops[Ask](r)
		for _, path := range []string{"/checkout", "/pictures"} {
			r.ExpectSuccess(path+" success", slices.DeleteFunc(slices.Clone(asks), func(op sim.Op) bool {
				return op.In.(Ask).Path != path
			}), 2*engine.Second)
		}
		r.ExpectP99("p99 latency", asks)
		responses := r.Past.Sent(Response{})
		r.Expect("Shed (429)", stagetest.Count(responses, func(m engine.Moment) bool {
			return m.Value.(Response).Status == tooManyRequests
		}))
		started := r.Past.Actions().Last(func(m engine.Moment) bool { return m.Node.Letter() == 'n' && engine.Is("crash", "restart")(m) })
		r.Expect("In flight", len(r.Past.Handled(Request{}).From(started))-len(responses.From(started)))
		r.CheckCard()
	})
}
