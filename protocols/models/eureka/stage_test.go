package eureka

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsSelfPreservation(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster eureka instance=3 seed=1\nload c1 call every=2s\nrun 10s\ncrash i1\nrun 5m")
	stagetest.Shows(t, s, "n1", "Server self-preservation", "registry, 1 expired i1[doubt] i2[committed] i3[committed]", "renews (last min) 4 of 6")
	var failing []engine.End
	for _, l := range s.Links {
		if l.State == engine.FailingLink {
			failing = append(failing, l.To)
		}
	}
	if len(failing) != 1 || failing[0] != "i1" {
		t.Errorf("the failing links lead to %v; expected i1", failing)
	}
}
