package transactions

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/models/transactions/internal/anomaly"
)

// No injectable bug violates these two, so the test damages the state of a deadlocked server.
func TestTheStateInvariantsCanFail(t *testing.T) {
	scene := stagetest.File(t, &Protocol, "scenarios/deadlock.txt", 2*engine.Second)
	s, _ := engine.Find[*server](&scene.Global, databaseID)
	g := &engine.Global{IDs: []engine.NodeID{databaseID}, Nodes: []engine.Node{s}, Stepped: -1}
	if noLastingDeadlock(g) != nil || oneWriter(g) != nil {
		t.Fatal("the undamaged state is a violation")
	}
	s.backends[1].CheckDue = false
	s.db.Txns[1].Writes = s.db.Txns[0].Writes
	if noLastingDeadlock(g) == nil || oneWriter(g) == nil {
		t.Errorf("got %v and %v", noLastingDeadlock(g), oneWriter(g))
	}
}

func TestTheAnomalyGoalAcceptsEveryName(t *testing.T) {
	if fields, _ := engine.Describe(anomalyForm{}); !slices.Equal(fields[0].OneOf, anomaly.Names()) {
		t.Errorf("got %v, expected %v", fields[0].OneOf, anomaly.Names())
	}
}
