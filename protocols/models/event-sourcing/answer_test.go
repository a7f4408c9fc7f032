package eventsourcing

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestAnswers(t *testing.T) {
	rec := stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Withdraw all, twice", Verdict: engine.Good, Title: "rejected c2's append"},
		{Settings: "expected=false", Incidents: "Withdraw all, twice", Verdict: engine.Broken, Title: "c2's withdrawal took the balance to"},
		{Incidents: "Drop append acks", Verdict: engine.Broken, Title: "4 times, first as versions 5 and 6"},
		{Settings: "names=kept", Incidents: "Drop append acks", Verdict: engine.Good, Title: "counted the operation once"},
	})
	stagetest.CheckCount(t, rec, "Version conflicts", func(s *engine.Snapshot) int {
		return s.History.Totals(0).Failed
	})
}

func TestAnswersAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate c1; pause p2 for=1s; command p1 rebuild", Verdict: engine.Degraded,
			Says: "c1's operation gets no response", Blames: "isolate c1"},
		{Settings: "names=kept", Incidents: "Drop append acks; pause p1 for=1s", Verdict: engine.Good,
			Says: "recognized the retry", Blames: "link n1 c1"},
		{Incidents: "isolate n1 + crash c1", Verdict: engine.Degraded, Says: "no client can reach the store", Blames: "isolate n1"},
		{Incidents: "crash c2 + crash p1", Verdict: engine.Degraded, Says: "no client can reach p1", Blames: "crash p1"},
		{Incidents: "cut n1 p1", Verdict: engine.Degraded, Says: "missed an acknowledged event", Blames: "cut n1 p1"},
		{Incidents: "lose n1", Verdict: engine.Broken, Says: "lost with a disk", Blames: "lose n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 12, func(r *stagetest.Run) {
		balance, open := 0, 0
		for _, op := range stagetest.Ops[any](r) {
			deposit, _ := op.In.(Deposit)
			withdrawal, _ := op.In.(Withdraw)
			if op.Succeeded() {
				balance += deposit.Amount - withdrawal.Amount
			} else if op.Open() {
				open += deposit.Amount + withdrawal.Amount
			}
		}
		if open == 0 && len(r.Duplicated) == 0 {
			r.Expect("Balance in the log", dollars(balance))
		}
		if !r.Past.Actions().Last(engine.Is("link")).Happened() { // over a lossy link, a healthy append can take many retries
			r.CheckOwnCard()
		}
	})
}
