package rpc

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAFailingServiceLooksUnhealthy(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/outage.txt", 25*engine.Second)
	stagetest.Shows(t, s, "n1", "Service 100% errors")
	stagetest.Shows(t, s, "c1", "retry tokens 0 of 10")
	if got := s.Member(engine.ID('n', 1)).Status.Name; got != "failing" {
		t.Errorf("n1 has the status %q; expected failing", got)
	}
	if got := s.Links[0].State; got != engine.FailingLink {
		t.Errorf("the link to n1 has the state %q; expected it to fail", got)
	}
}

func TestStageCountsTimeoutsAsFailedButNotCallsInFlight(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster rpc service=1 transport=http deadline=1s tries=2 seed=1\n"+
		"command c1 get\nrun 1s\npause n1\ncommand c1 get\nrun 3s\ncommand c1 get\nrun 100ms")
	stagetest.Shows(t, s, "c1", "average success 50%", "calls 3", "attempts 4", "attempts of call 2 timeout[undone] timeout[undone]")
}

func TestStageShowsAnOutageWhileCallsAreStillBeingRetried(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster rpc service=1 transport=http deadline=1s tries=3 seed=1\n"+
		"command c1 get\nrun 1s\npause n1\ncommand c1 get\nrun 1500ms")
	stagetest.Shows(t, s, "c1", "average success 50%")
	stagetest.Shows(t, s, "n1", "queue delay –")
}

func TestStageCountsWritersThatAreBackingOff(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster rpc service=1 jitter=exponential backoff=10ms..2s takes=0ms workers=100 latency=normal(10ms,2ms) order=any seed=1\n"+
		"load c1 update every=1us count=100\nrun 5s")
	stagetest.Shows(t, s, "n1", "Service row version 27")
	stagetest.Shows(t, s, "c1", "average success 27%")
}

func TestAServiceNamesTheOneThatItWaitsFor(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster rpc service=2 takes=500ms queue=10000 seed=1\ncommand c1 get\nrun 700ms")
	stagetest.Shows(t, s, "n1", "Service 1 call to n2", "queue 0 of 10k")
}

func TestAHedgeThatLostIsNoLongerPending(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster rpc service=1 takes=100ms hedge=80ms seed=1\ncommand c1 get\nrun 1s")
	c, _ := engine.Find[*clientPool](&s.Global, engine.ID('c', 1))
	got := ""
	for _, row := range engine.Look(c, false).Rows {
		if row.Panel == panelCalls && row.Name == " attempt 2" {
			got = row.Cells[0].Text
		}
	}
	if got != "dropped" {
		t.Errorf("the second attempt is %q; expected dropped", got)
	}
}
