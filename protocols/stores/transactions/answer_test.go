package transactions

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate n1", Verdict: engine.Degraded, Says: "The server is isolated", Blames: "isolate n1"},
		{Incidents: "Run a race; Crash the server; Restart", Verdict: engine.Broken,
			Says: "1 anomaly committed before the server crashed", Blames: "crash n1"},
	})
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		type statement struct {
			session   engine.NodeID
			conn, seq int
		}
		commits := map[statement]bool{} // a response can be sent again
		for _, m := range r.Past.Sent(CommandComplete{}) {
			if c := m.Value.(CommandComplete); c.Tag == "COMMIT" || c.Tag == "COMMIT PREPARED" {
				commits[statement{m.Peer, c.Conn, c.Seq}] = true
			}
		}
		r.Expect("Committed", len(commits))
		r.ExpectSlowest("Longest wait", stagetest.Ops[any](r))
		if p := r.Params.(Params); p.DefaultTransactionIsolation == "serializable" {
			r.Expect("Anomalies", 0)
		}
		unanswered := slices.ContainsFunc(stagetest.Ops[any](r), func(op sim.Op) bool { return op.Open() || op.Unsure() })
		if r.Title != "" || !unanswered { // the page describes a lost connection in general terms
			r.CheckCard()
		}
	})
}
