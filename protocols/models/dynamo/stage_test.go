package dynamo

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsHintedReplicasAndThenSiblings(t *testing.T) {
	const file = "scenarios/both-sides-go-on.txt"
	s := stagetest.File(t, &Protocol, file, 3*engine.Second)
	stagetest.Shows(t, s, "@replicas", "n1[committed] milk+tea[doubt] conflict", "milk+tea [n1,2]", "milk+bread [n1,1][n4,1]")
	stagetest.Shows(t, s, "@hints", "n2[committed] n1 cart = milk+bread[doubt] 1")
	stagetest.Shows(t, stagetest.File(t, &Protocol, file, -1), "@replicas", "n1[committed] milk+tea, milk+bread[committed] siblings")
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
