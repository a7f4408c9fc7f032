package threephase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	coordinator := incident.Role("coordinator")
	voted, precommitted := commitstage.AfterVotes, commitstage.AfterSecondRound
	under2PC := func(title string) engine.Comparison {
		return engine.Comparison{Label: "under 2PC", Protocol: "twophase", Incident: title}
	}
	asSaga := engine.Comparison{Label: "as a saga", Protocol: "saga", Incident: "Kill order service"}
	return &engine.Sandbox{
		Question: "Can participants decide without a coordinator?",
		Scenario: "cluster threephase participant=3 votes=100ms acks=100ms doubt=200ms gather=50ms latency=20ms seed=1\n" + commitstage.Load,
		Settings: []engine.Setting{
			{Param: "votes", Name: "vote timeout", Choices: []string{"100ms", "500ms"}},
			{Param: "acks", Name: "Ack timeout", Choices: []string{"100ms", "500ms"}},
			{Param: "doubt", Name: "decision timeout", Choices: []string{"200ms", "800ms"}},
			{Param: "gather", Name: "state timeout", Choices: []string{"50ms", "500ms"}},
			{Param: "latency", Name: "network latency", Choices: []string{"5ms", "20ms"}},
		},
		Incidents: []engine.Incident{
			commitstage.At(voted, "", incident.Crash("Kill the coordinator", coordinator), under2PC("Kill the coordinator"), asSaga),
			commitstage.At(precommitted, "What do they decide once they have PreCommit?", incident.Crash("Kill after PreCommit", coordinator)),
			commitstage.At(precommitted, "What does 3PC risk instead of blocking?", commitstage.CrashAndPartition(), under2PC("Crash and partition")),
			commitstage.At(voted, "Can a slow coordinator split the decision?", incident.Pause("Delay the decision", coordinator, 400*engine.Millisecond)),
			commitstage.At(voted, "A participant crashes. Can transfers commit?", incident.Crash("Kill a participant", incident.Role("participant")),
				under2PC("Kill a participant")),
			incident.Restart("Restart nodes"),
		},
		Warmup: engine.Second,
		Settle: 3 * engine.Second,
		Fixes:  []string{"doubt=800ms", "gather=500ms"},
	}
}
