package classes

import "testing"

func TestAPlanWithoutPollsIsTaughtIfItLasts(t *testing.T) {
	room := Room{Participants: []string{"teacher", "student"}}
	for lasts, want := range map[int64]int{taughtTime.Milliseconds() - 1: 1, taughtTime.Milliseconds(): 2} {
		var m meeting
		m.addPlan(Topic{Plan: "raft"}, room, 0)
		m.addPlan(Topic{Plan: "paxos"}, room, lasts)
		if len(m.Topics) != want {
			t.Errorf("after %d ms, the topics are %v", lasts, m.Topics)
		}
	}
}

func TestASandboxOfAnotherProtocolIsATopic(t *testing.T) {
	m := meeting{Meeting: Meeting{Topics: []Topic{{Plan: "sagas", Title: "Orchestrated sagas", Protocol: "saga"}}}}
	m.addDetour(Topic{Title: "Saga", Protocol: "saga"})
	m.addDetour(Topic{Title: "Raft", Protocol: "raft"})
	if len(m.Topics) != 2 || m.Topics[1].Title != "Raft" {
		t.Errorf("the topics are %v", m.Topics)
	}
}
