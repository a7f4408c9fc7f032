package kafka

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

func TestTheStageShowsALostRecordOnBothLeaders(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/acks-1.txt", -1)
	stagetest.Shows(t, s, "n1", "Broker fenced", "P0 not in ISR m1[lost]")
	stagetest.Shows(t, s, "n2", "Broker leads P0", "P0 leader m1[lost] ISR n2,n3")
	if line := stagetest.Card(t, s, "n2").Widgets[0].Lines[0]; line.Length != 0 || len(line.Gone) != 1 {
		t.Errorf("the new leader has %d records and %d gone; want 0 and 1", line.Length, len(line.Gone))
	}
}

func TestTheStageShowsTheSameLossesWithAcks0AsWithAcks1(t *testing.T) {
	gone := map[string]int{}
	for _, acks := range []string{"acks=0", "acks=1"} {
		rec := stagetest.Sandbox(t, &Protocol, acks)
		stagetest.Press(t, rec, Protocol.Sandbox.Incidents[0], Protocol.Sandbox.Settle)
		scene := engine.DrawScene(&Protocol, rec.Head().Snapshot(rec.Head().Harms()))
		for _, broker := range []engine.End{"n1", "n2", "n3"} {
			for _, line := range stagetest.Card(t, scene, broker).Widgets[0].Lines {
				gone[acks] += len(line.Gone)
			}
		}
	}
	if gone["acks=0"] == 0 || gone["acks=0"] != gone["acks=1"] {
		t.Errorf("the new leader shows these numbers of lost records: %v", gone)
	}
}

func TestIsolatingTheSandboxLeaderLosesRecordsOnlyWithAcks1(t *testing.T) {
	for settings, loses := range map[string]bool{"": true, "broker=5": true, "broker=5 acks=all": false} {
		rec := stagetest.Sandbox(t, &Protocol, settings)
		stagetest.Press(t, rec, Protocol.Sandbox.Incidents[0], Protocol.Sandbox.Settle)
		if lost, _ := rec.Head().Harm(sim.LostWrites); len(lost) > 0 != loses {
			t.Errorf("with %q, %d records are lost", settings, len(lost))
		}
	}
}

func TestTheStageShowsTheCommittedOffsetApartFromThePosition(t *testing.T) {
	const file = "../../../lessons/partitioned-log/offsets.txt"
	stagetest.Shows(t, stagetest.File(t, &Protocol, file, 1600*engine.Millisecond), "n1", "committed offsets none")
	stagetest.Shows(t, stagetest.File(t, &Protocol, file, -1), "n1", "committed offsets P0 2")
}

func TestACrowdedBrokerShowsThePartitionsThatHaveRecords(t *testing.T) {
	s := stagetest.File(t, &Protocol, "../../../lessons/partitioned-log/keys.txt", -1)
	var shown []string
	for _, line := range stagetest.Card(t, s, "n1").Widgets[0].Lines[:maxStripsPerBroker] {
		shown = append(shown, line.Name)
	}
	if want := []string{"P0", "P1", "P3", "P6"}; !slices.Equal(shown, want) {
		t.Errorf("the broker shows %v; want %v", shown, want)
	}
}

func TestATopicOnOneBrokerDoesNotMentionReplication(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster kafka nodes=1 partitions=12 seed=1\nrun 1s")
	stagetest.Shows(t, s, "n1", "Broker leads 12 of 12")
	if got := s.Group("Topic").Note; got != "12 partitions" {
		t.Errorf("the topic has the note %q; expected 12 partitions", got)
	}
}
