package envoy

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		for _, x := range engine.Each[*visitors](&s.Global) {
			n += x.failed
		}
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Break three hosts", Verdict: engine.Degraded, Says: "n17 returns 5xx, but stays in rotation"},
		{Settings: "max-ejection=50%", Incidents: "Break three hosts", Verdict: engine.Good, Says: "All 3 broken hosts are out of rotation"},
	}, func(r *stagetest.Run) { r.Expect("Failed requests", count(&r.Snapshot)) })
}

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate p1 + Break three hosts", Verdict: engine.Degraded,
			Says: "p1 is isolated, so no request gets through p1 to a host", Blames: "isolate p1"},
		{Settings: "outliers=false", Incidents: "isolate n5", Verdict: engine.Degraded,
			Says: "n5 is unreachable, but stays in rotation", Blames: "isolate n5"},
		{Settings: "host=10 max-ejection=70%", Incidents: "crash n1; crash n2; crash n3; crash n4; crash n5", Verdict: engine.Degraded},
		{Incidents: "crash n1; crash n2", Verdict: engine.Good,
			Says: "Both broken hosts are out of rotation, each within 1.", Blames: "crash n1"},
	}, checkRotation)
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 4, func(r *stagetest.Run) {
		gets := stagetest.Ops[Get](r)
		r.ExpectSuccess("Success rate", gets, r.Params.(Params).RouteTimeout)
		r.Expect("Failed requests", stagetest.Count(gets, stagetest.Failed))
		r.ExpectP99("p99 latency", gets)
		checkRotation(r)
		r.CheckCard()
	})
}

// checkRotation compares the counters for hosts with the faults that they were given, and with the requests that they get next.
func checkRotation(r *stagetest.Run) {
	sick, down, isolated := map[engine.NodeID]bool{}, map[engine.NodeID]bool{}, map[engine.NodeID]bool{}
	crashed := map[engine.NodeID]int64{}
	for _, m := range r.Past.Actions() {
		switch m.Name {
		case "crash":
			down[m.Node], crashed[m.Node] = true, m.Event
		case "restart":
			down[m.Node] = false
		case "isolate":
			isolated[m.Node] = true
		case "heal":
			clear(isolated)
		}
	}
	for _, op := range stagetest.Ops[any](r) {
		if _, get := op.In.(Get); !get && op.Succeeded() && int64(op.Return) > crashed[op.Client] {
			sick[op.Client] = op.In != any(Recover{})
		}
	}
	broken := stagetest.Count(r.OfRole("host"), func(id engine.NodeID) bool { return sick[id] || down[id] || isolated[id] })
	if got, want := r.Counter("Broken, in rotation").Note, engine.Sprint("of % broken", broken); got != want && (broken > 0 || got != "") {
		r.Errorf("the counter says %q, but the faults say %q", got, want)
	}

	// Round robin gives a request to every host in rotation, so a copy of the run shows which those are.
	proxy := engine.ID('p', 1)
	if !r.Settled || r.Params.(Params).LB != roundRobin || down[proxy] || isolated[proxy] {
		return
	}
	next, err := r.Recording.Fork(r.Recording.Head().Count())
	if err != nil {
		r.Errorf("%v", err)
		return
	}
	next.Run(r.Now + engine.Time(1500*engine.Millisecond))
	past, used := next.Head().Snapshot(nil).Past, map[engine.NodeID]bool{}
	for _, m := range past.Sent(Request{}).From(r.Past.Present())[1:] {
		used[m.Peer] = true
	}
	if later := stagetest.Answer(next); later.Counters[1].Value != r.Counters[1].Value || *later.Counters[2] != *r.Counters[2] ||
		len(past.Remembered(removed)) > len(r.Past.Remembered(removed)) {
		return // the rotation has changed meanwhile
	}
	r.Expect("Broken, in rotation", stagetest.Count(r.OfRole("host"), func(id engine.NodeID) bool {
		return used[id] && (sick[id] || down[id] || isolated[id])
	}))
	if r.Counter("Ejected or unhealthy").Note != "panic mode" {
		r.Expect("Ejected or unhealthy", stagetest.Count(r.OfRole("host"), func(id engine.NodeID) bool { return !used[id] }))
	}
}
