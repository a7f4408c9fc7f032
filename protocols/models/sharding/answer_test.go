package sharding

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Add a shard", Verdict: engine.Good, Title: "30 of 73 keys moved, all of them to n4"},
		{Settings: "by=mod", Incidents: "Add a shard", Verdict: engine.Good, Title: "to 4 different shards"},
		{Incidents: "Kill a shard", Verdict: engine.Degraded, Title: "14 of 70 keys are unavailable"},
	})
	stagetest.CheckCount(t, rec, "Keys moved", func(s *engine.Snapshot) int {
		return len(s.Past.Sent(Migrate{}))
	})
}

func TestEveryKeyIsUnavailableWithoutTheRouter(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "via=router", Incidents: "isolate r1 + isolate n2", Verdict: engine.Degraded, Blames: "isolate r1"},
		{Settings: "via=router", Incidents: "isolate n2 + isolate r1", Verdict: engine.Degraded, Blames: "isolate r1"},
	}, func(r *stagetest.Run) {
		keys := 0
		for _, s := range engine.Each[*shard](r.Running) {
			keys += len(s.keys)
		}
		r.Expect("Keys unavailable", keys)
	})
}

func TestBusiestShardCountsRequestsBeforeARestart(t *testing.T) {
	const setup = "cluster sharding seed=1\nload c1 get key=a think=100ms\nrun 2s\n"
	s := stagetest.Text(t, &Protocol, setup+"crash c1\ncrash n1\ncrash n2\ncrash n3\nrestart n1\nrestart n2\nrestart n3\nrun 1s")
	if got := engine.AnswerOf(&Protocol, &s.Snapshot).Counters[1]; got.Value != "100%" {
		t.Errorf("%s is %s, although one shard has served every request", got.Name, got.Value)
	}
}

func TestAnswerReportsOnlyASkewedSum(t *testing.T) {
	for file, want := range map[string]string{"sum-sees-90": "returned 90, but the keys add up to 100", "sum-at-a-moment": ""} {
		s := stagetest.File(t, &Protocol, "scenarios/"+file+".txt", -1)
		if got := engine.AnswerOf(&Protocol, &s.Snapshot).Title; !strings.HasSuffix(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", file, got, want)
		}
	}
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Add a shard + isolate n1", Verdict: engine.Degraded,
			Says: "keys are unavailable until n1 is back", Blames: "isolate n1"},
		{Incidents: "isolate r1", Verdict: engine.Degraded, Says: "Every request needs the router", Blames: "isolate r1"},
		{Settings: "via=client", Incidents: "crash r1", Verdict: engine.Good, Says: "they work without the router", Blames: "crash r1"},
		{Incidents: "lose n2", Verdict: engine.Broken, Says: "lost with a disk", Blames: "lose n2"},
		{Incidents: "crash r1; restart r1", Verdict: engine.Good, Says: "requests succeed again", Blames: "restart r1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 10, func(r *stagetest.Run) {
		absent := func(id engine.NodeID) bool {
			fromClient := func(l sim.LinkView) bool { return l.To == id && l.From.Letter() == 'c' }
			return r.Member(id).Down || slices.ContainsFunc(r.Recording.Head().Links(), fromClient)
		}
		noRouter := r.Params.(Params).Via == viaRouter && absent(engine.ID('r', 1))
		unavailable := 0
		for id, s := range engine.Each[*shard](&r.Global) {
			if noRouter || absent(id) {
				unavailable += len(s.keys)
			}
		}
		r.Expect("Keys unavailable", unavailable)
		r.ExpectSlowest("Longest wait", slices.DeleteFunc(stagetest.Ops[any](r), func(op sim.Op) bool { return op.Client.Letter() != 'c' }))
		r.CheckOwnCard()
	})
}
