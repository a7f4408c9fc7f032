package twophase

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/commitstage"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	coordinator, participant := incident.Role("coordinator"), incident.Role("participant")
	voted, decided := commitstage.AfterVotes, commitstage.AfterSecondRound
	under3PC := func(title string) engine.Comparison {
		return engine.Comparison{Label: "under 3PC", Protocol: "threephase", Incident: title}
	}
	asSaga := engine.Comparison{Label: "as a saga", Protocol: "saga", Incident: "Kill order service"}
	return &engine.Sandbox{
		Question: "The coordinator crashes. Who can decide?",
		Scenario: "cluster twophase participant=3 votes=200ms doubt=500ms resend=200ms latency=20ms seed=1\n" + commitstage.Load,
		Settings: []engine.Setting{
			{Param: "gives-up", Name: "abort on timeout (unsafe)", Choices: []string{"false", "true"}},
			{Param: "votes", Name: "vote timeout", Choices: []string{"100ms", "200ms", "800ms"}},
			{Param: "doubt", Name: "decision timeout", Choices: []string{"200ms", "500ms", "800ms"}},
			{Param: "resend", Name: "Commit resend interval", Choices: []string{"200ms", "800ms"}},
			{Param: "latency", Name: "network latency", Choices: []string{"5ms", "20ms", "40ms"}},
		},
		Incidents: []engine.Incident{
			commitstage.At(voted, "", incident.Crash("Kill the coordinator", coordinator), under3PC("Kill the coordinator"), asSaga),
			commitstage.At(decided, "All voted yes. Why can't they just abort?", engine.Incident{
				Title: "Kill after deciding", Chapter: "% crashes, losing any messages in flight", Icon: "crash",
				Lines: incident.First(coordinator, "crash %", "hold from=%", "drop held from=%", "release from=%"),
			}),
			commitstage.At(voted, "A participant crashes. Can transfers commit?", incident.Crash("Kill a participant", participant),
				under3PC("Kill a participant")),
			commitstage.At(decided, "Can a participant block without any crash?", incident.Isolate("Isolate one node", participant)),
			commitstage.At(decided, "Can a partition split the decision?", commitstage.CrashAndPartition(), under3PC("Crash and partition")),
			incident.Asking("What does one slow participant cost?", incident.Pause("Pause a participant", participant, 1500*engine.Millisecond)),
			incident.Heal(),
			incident.Restart("Restart nodes"),
		},
		Warmup: engine.Second,
		Settle: 2600 * engine.Millisecond, // between two rounds of inquiries, which would cover the final picture
		Fixes:  []string{"gives-up=false"},
	}
}
