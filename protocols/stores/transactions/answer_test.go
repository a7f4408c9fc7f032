package transactions

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestCardsAfterSeveralFaults(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "isolate n1", Verdict: engine.Degraded, Says: "The server is isolated", Blames: "isolate n1"},
		{Incidents: "Run a race; Crash the server; Restart", Verdict: engine.Broken,
			Says: "1 anomaly committed before the server crashed", Blames: "command c1 sql \"BEGIN"},
		{Incidents: "pause n1", Verdict: engine.Degraded, Says: "The server is paused", Blames: "pause n1"},
		{Incidents: "isolate c2", Verdict: engine.Degraded, Says: "c2 cannot reach the server", Blames: "isolate c2"},
		{Incidents: "pause c2", Verdict: engine.Good, Says: "c2 has no open transaction"},
		{Incidents: "isolate n1; heal", Verdict: engine.Good, Says: "No transaction has committed yet"},
		{Incidents: "lose n1; Restart", Verdict: engine.Good, Says: "restarted on an empty disk", Blames: "lose n1"},
		{Incidents: "Run a race; lose n1", Verdict: engine.Broken, Says: "2 acknowledged commits were lost", Blames: "lose n1"},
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
		r.CheckCard()
	})
}
