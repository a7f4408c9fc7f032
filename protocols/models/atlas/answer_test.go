package atlas

import (
	"maps"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswer(t *testing.T) {
	count := func(s *engine.Snapshot) (n int) {
		m, _ := engine.Find[*mirror](s.Running, engine.ID('a', 2))
		n = m.store.countSeries("")
		return n
	}
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash p1 + crash e1", Verdict: engine.Degraded, Title: "No rule is evaluated"},
		{Incidents: "Break an instance", Verdict: engine.Degraded, Says: "The alert fires 10 s after i1 starts failing. In that time, 20 requests"},
		{Incidents: "Kill all instances", Verdict: engine.Degraded, Says: "no alert has fired"},
	}, func(r *stagetest.Run) { r.Expect("Time series", count(&r.Snapshot)) })
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "crash e1", Verdict: engine.Degraded, Says: "No rule is evaluated", Blames: "crash e1"},
		{Incidents: "isolate p1 + crash a2", Verdict: engine.Degraded, Says: "No metrics reach Atlas", Blames: "isolate p1"},
		{Incidents: "crash i3; Break an instance", Verdict: engine.Degraded, Says: "after i1 starts failing"},
		{Incidents: "cut p1 a1", Verdict: engine.Degraded, Says: "No metrics reach a1", Blames: "cut p1 a1"},
		{Incidents: "pause i3 + crash p1", Verdict: engine.Degraded, Says: "the outage fires no alert", Blames: "pause i3"},
		{Incidents: "lose e1; restart e1", Verdict: engine.Degraded, Says: "No rule is evaluated", Blames: "lose e1"},
		{Incidents: "crash i1; restart i1", Verdict: engine.Good, Says: "failed without an alert", Blames: "restart i1"},
		{Incidents: "crash c1", Verdict: engine.Good, Says: "Every client has stopped"},
	})
}

func TestTimeToAlertCountsFromTheStartOfTheOutage(t *testing.T) {
	// In each run, the outage that fires the alert begins at minute 2.
	const setup = "cluster atlas instance=2 atlas=1 step=1m seed=1\nload c1 get every=1s\ncommand e1 rule " +
		"name,requestsPerSecond,:eq,status,500,:eq,:and,nf.node,i2,:eq,:and,:sum,0.45,:gt,5,:rolling-count,4,:gt\n"
	for _, faults := range []string{
		"at 2m command i2 fail\nat 3m command i1 fail\n",
		"at 2m command i2 fail\nat 3m command i1 fail\nat 4m command i1 recover\n",
		"at 30s command i1 fail\nat 1m command i1 recover\nat 2m command i2 fail\n",
		"at 30s command i1 fail\nat 50s crash i1\nat 1m restart i1\nat 2m command i2 fail\n",
	} {
		s := stagetest.Text(t, &Protocol, setup+faults+"run until=firing limit=20m")
		got := ""
		for _, c := range engine.AnswerOf(&Protocol, &s.Snapshot).Counters {
			if c.Name == "Time to alert" {
				got = c.Value
			}
		}
		if want := engine.Sprint("%", engine.Duration(s.Now)-120*engine.Second); got != want {
			t.Errorf("the time to alert is %q; expected %s after\n%s", got, want, faults)
		}
	}
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 4, func(r *stagetest.Run) {
		on := map[int]bool{}
		for _, m := range r.Past.Handled(Signal{}) {
			signal := m.Value.(Signal)
			asked := r.Past.Sent(Evaluate{}).Before(m).Last(nil)
			if signal.Round == asked.Value.(Evaluate).Round {
				on[signal.Rule] = signal.On
			}
		}
		crashed := r.Past.Actions().Last(func(m engine.Moment) bool { return m.Node.Letter() == 'e' && m.Name == "crash" })
		if !crashed.Happened() {
			r.Expect("Alerts firing", stagetest.Count(slices.Collect(maps.Values(on)), func(on bool) bool { return on }))
		}
		r.CheckOwnCard()
	})
}
