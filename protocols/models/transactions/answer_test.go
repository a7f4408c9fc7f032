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
			Says: "1 anomaly committed before the server crashed", Blames: "command c1 sql \"BEGIN"},
		{Incidents: "pause n1", Verdict: engine.Degraded, Says: "The server is paused", Blames: "pause n1"},
		{Incidents: "isolate c2", Verdict: engine.Degraded, Says: "c2 cannot reach the server", Blames: "isolate c2"},
		{Incidents: "pause c2", Verdict: engine.Good, Says: "c2 has no open transaction"},
		{Incidents: "isolate n1; heal", Verdict: engine.Good, Says: "No transaction has committed yet"},
		{Incidents: "lose n1; Restart", Verdict: engine.Good, Says: "restarted on an empty disk", Blames: "lose n1"},
		{Incidents: "Run a race; lose n1", Verdict: engine.Broken, Says: "2 acknowledged commits were lost", Blames: "lose n1"},
	})
}

// checkCommitted compares the counter with the responses that the server has sent since it started on its present disk.
func checkCommitted(r *stagetest.Run) {
	var newDisk engine.Moment
	lost := false
	for _, m := range r.Past.Actions() {
		switch {
		case m.Node == databaseID && m.Name == "lose":
			lost = true
		case m.Node == databaseID && m.Name == "restart" && lost:
			newDisk, lost = m, false
		}
	}
	type statement struct {
		session   engine.NodeID
		conn, seq int
	}
	commits := map[statement]bool{} // a response can be sent again
	for _, m := range r.Past.Sent(CommandComplete{}).From(newDisk) {
		if c := m.Value.(CommandComplete); c.Tag == "COMMIT" || c.Tag == "COMMIT PREPARED" {
			commits[statement{m.Peer, c.Conn, c.Seq}] = true
		}
	}
	r.Expect("Committed", len(commits))
	for _, name := range []string{"Anomalies", "Committed", "Aborted"} {
		if note := r.Counter(name).Note; (note == "on the new disk") != newDisk.Happened() {
			r.Errorf("the note of %s is %q", name, note)
		}
	}
}

func TestCountersSayThatTheyCountFromANewDisk(t *testing.T) {
	stagetest.CheckOutcomes(t, &Protocol, []stagetest.Outcome{
		{Incidents: "Run a race; lose n1; Restart", Verdict: engine.Broken, Says: "2 acknowledged commits were lost"},
	}, checkCommitted)
}

func TestRandomIncidents(t *testing.T) {
	stagetest.PlayRandom(t, &Protocol, 20, func(r *stagetest.Run) {
		checkCommitted(r)
		// Nobody waits for the statement of a session that has crashed.
		r.ExpectSlowest("Longest wait", slices.DeleteFunc(stagetest.Ops[any](r), func(op sim.Op) bool {
			return op.Open() && r.Past.Actions().First(func(m engine.Moment) bool {
				return m.Name == "crash" && m.Node == op.Client && (m.At >= op.CallAt || r.Member(op.Client).Down)
			}).Happened()
		}))
		if p := r.Params.(Params); p.DefaultTransactionIsolation == "serializable" {
			r.Expect("Anomalies", 0)
		}
		r.CheckCard()
	})
}
