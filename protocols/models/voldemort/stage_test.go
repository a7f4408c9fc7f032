package voldemort

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsASlopForAReplicaThatMissedAWrite(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/slop.txt", 500*engine.Millisecond)
	stagetest.Shows(t, s, "@replicas", "n1[committed] manager[committed] newest", "n3[committed] engineer[doubt] stale", "manager [n1,2]")
	stagetest.Shows(t, s, "@hints", "n4[committed] n3 job=manager[doubt] 1")
	stagetest.Shows(t, s, "n3", "Server unavailable to c1")
	stagetest.Shows(t, s, "n4", "Server 1 slop")
}

func TestTheSandboxsFirstIncidentCausesStaleReadsUnlessItIsFixed(t *testing.T) {
	box := Protocol.Sandbox
	for _, settings := range []string{"", box.Fixes[0]} {
		rec := stagetest.Sandbox(t, &Protocol, settings)
		stagetest.Press(t, rec, box.Incidents[0], box.Settle)
		w := rec.Head()
		if found := w.Snapshot(w.Harms()).Stale; (len(found) > 0) != (settings == "") {
			t.Errorf("with settings %q, the harm is %v", settings, found)
		}
	}
}
