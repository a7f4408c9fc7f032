package abd

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsALaggingReplicaWhileReadsStayFresh(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster abd latency=10ms\ncommand c1 put value=A\nrun 1s\nlink n2 n1 kind=Record loss=100%\n"+
		"command c1 put value=B\nrun 1s\ncommand c2 get\nrun 1s\n")
	stagetest.Shows(t, s, "n1", "value A[doubt]", "timestamp (1, n1)")
	stagetest.Shows(t, s, "n2", "Replica ready", "value B[committed]", "timestamp (2, n2)")
	stagetest.Shows(t, s, "@history", "c2 get B", "c1 put B ok")
}

func TestHealingTheSandboxRestoresTheLaggingLinks(t *testing.T) {
	rec := stagetest.Sandbox(t, &Protocol, "")
	lag, heal := Protocol.Sandbox.Incidents[0], Protocol.Sandbox.Incidents[3]
	if !stagetest.Press(t, rec, lag, 0) || !stagetest.Press(t, rec, heal, 0) || rec.Head().Snapshot(nil).Impaired {
		t.Error("expected both incidents to apply, and the network to be healthy afterwards")
	}
}
