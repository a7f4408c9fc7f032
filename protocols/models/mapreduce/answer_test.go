package mapreduce

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "backups=true", Incidents: "Slow down a worker", Verdict: engine.Good, Title: "the longest job took 7.31 s"},
		{Incidents: "crash m1 + restart m1", Verdict: engine.Degraded, Title: "its job is gone"},
		{Incidents: "Slow down a worker", Verdict: engine.Degraded, Title: "w1, held up the whole job for 8.44 s"},
		{Idle: 4 * engine.Second, Incidents: "Slow down a worker", Verdict: engine.Degraded, Title: "held up the whole job"},
		{Incidents: "Kill a worker", Verdict: engine.Good, Title: "rescheduled 2 tasks"},
	})
	stagetest.CheckCount(t, rec, "Backup tasks", func(s *engine.Snapshot) (n int) {
		for _, m := range s.Past.Sent(Assign{}) {
			if m.Value.(Assign).Backup {
				n++
			}
		}
		return n
	})
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "pause g1 + isolate w2", Verdict: engine.Degraded, Says: "while g1 is not running", Blames: "pause g1"},
		{Incidents: "crash w2 + pause w5 for=1ms", Verdict: engine.Good, Says: "gave up on w2", Blames: "crash w2"},
		{Incidents: "isolate m1", Verdict: engine.Degraded, Says: "can't reach any worker", Blames: "isolate m1"},
		{Incidents: "isolate g1; heal", Verdict: engine.Degraded, Says: "no worker is making progress", Blames: "isolate g1"},
		{Incidents: "cut w1 w2 both=true; pause w3; heal", Verdict: engine.Degraded, Says: "no worker is making progress"},
		{Incidents: "crash g1; restart g1", Verdict: engine.Good, Says: "but the latest took only", Blames: "restart g1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 8, func(r *stagetest.Run) {
		r.Expect("Jobs finished", stagetest.Count(stagetest.Ops[any](r), stagetest.Succeeded))
		if !r.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "crash" && m.Node.Letter() == 'm' }).Happened() {
			r.ExpectSlowest("Longest job", stagetest.Ops[any](r))
		}
		r.Patience = 60 * engine.Second // an operation is a whole job
		r.CheckOwnCard()
	})
}

func TestAJobThatNobodySubmitsAgainIsGone(t *testing.T) {
	res := runtest.Passes(t, &Protocol, "cluster mapreduce\ncommand m1 run\nrun 500ms\ncrash m1\nrestart m1\nrun 30s\n")
	if a := stagetest.Answer(res.Main().Recording()); a.Verdict != engine.Degraded || a.Title != "The master has restarted, but its job is gone" {
		t.Errorf("got %v: %s", a.Verdict, a.Title)
	}
}
