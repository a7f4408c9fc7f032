package twophasespec

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	for i, want := range []string{
		"degraded: After r3 aborts, no RM can commit; 0 committed, 1 aborted",
		"good: The TM aborted, and 3 of 3 RMs have followed it; 0 committed, 3 aborted",
		"good: The TM committed, and 3 of 3 RMs have followed it; 3 committed, 0 aborted",
		"degraded: A prepared RM cannot decide without the TM; 0 committed, 0 aborted",
	} {
		rec, in := stagetest.Sandbox(t, &Protocol, ""), Protocol.Sandbox.Incidents[i]
		rec.Run(engine.Time(10 * engine.Minute))
		stagetest.Press(t, rec, in, Protocol.Sandbox.Settle)
		a := stagetest.Answer(rec)
		if got := engine.Sprint("%: %; % committed, % aborted", a.Verdict.String(), a.Title, a.Counters[1].Value, a.Counters[2].Value); got != want {
			t.Errorf("%s: got %q, want %q", in.Title, got, want)
		}
	}
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Settings: "tm-abort=1h", Incidents: "isolate r1", Verdict: engine.Degraded,
			Says: "cannot hear from every RM", Blames: "isolate r1"},
		{Incidents: "Prepare every RM; crash r1; restart r1", Verdict: engine.Degraded, Says: "r1 has forgotten that the TM committed"},
		{Incidents: "Kill the TM; restart t1", Verdict: engine.Degraded, Says: "lacks Prepared from r2", Blames: "crash t1"},
		{Incidents: "pause t1", Verdict: engine.Degraded, Says: "The TM is paused", Blames: "pause t1"},
		{Incidents: "crash r3; Abort at the TM", Verdict: engine.Degraded, Says: "r3 is still working", Blames: "crash r3"},
		{Incidents: "Abort at the TM; crash t1", Verdict: engine.Good, Says: "3 of 3 RMs have followed it"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		for counter, status := range map[string]string{"Prepared": "prepared", "Committed": "committed", "Aborted": "aborted"} {
			r.Expect(counter, stagetest.Count(r.OfRole("rm"), func(id engine.NodeID) bool {
				return r.Past.Statuses().Last(func(m engine.Moment) bool { return m.Node == id }).Name == status
			}))
		}
		r.CheckOwnCard()
	})
}
