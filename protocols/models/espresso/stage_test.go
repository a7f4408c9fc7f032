package espresso

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsTheChangeThatAFailoverLost(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/only-on-the-master.txt", -1)
	stagetest.Shows(t, s, "n1", "Storage node session expired", "P1 offline x=a[lost] SCN 1.1")
	stagetest.Shows(t, s, "n2", "P1 master x=a[lost]")
	stagetest.Shows(t, s, "h1", "P1 n2 2[committed]")
	stagetest.Shows(t, s, "c1", "result lost[lost]")
}

func TestTheSandboxsFirstIncidentLosesAWriteUnlessItIsFixed(t *testing.T) {
	box := Protocol.Sandbox
	for _, settings := range []string{"", box.Fixes[0]} {
		rec := stagetest.Sandbox(t, &Protocol, settings)
		stagetest.Press(t, rec, box.Incidents[0], box.Settle)
		w := rec.Head()
		if found := w.Snapshot(w.Harms()).Lost; (len(found) > 0) != (settings == "") {
			t.Errorf("with settings %q, the harm is %v", settings, found)
		}
	}
}
