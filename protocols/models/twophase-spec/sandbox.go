package twophasespec

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox has an RM that takes very long to prepare, so that the transaction stays open until an incident decides it.
func sandbox() *engine.Sandbox {
	heal := incident.Heal()
	heal.Repairs = false // a lost decision is never resent
	box := &engine.Sandbox{
		Question: "One RM aborts. Can another still commit?",
		Scenario: "cluster twophase-spec rm=3 rm-prepare=tail(2s,1h) rm-choose-to-abort=1h tm-commit=1s tm-abort=1h latency=500ms seed=38\n",
		Settings: []engine.Setting{
			{Param: "rm", Name: "resource managers", Choices: []string{"2", "3", "5", "7"}},
			{Param: "rm-prepare", Name: "RMPrepare delay", Choices: []string{"1s..3s", "tail(2s,1h)"}},
			{Param: "tm-abort", Name: "TMAbort delay", Choices: []string{"4s", "1h"}},
			{Param: "latency", Name: "network latency", Choices: []string{"100ms", "500ms", "1s"}},
		},
		Incidents: []engine.Incident{
			{Title: "Abort at an RM", Chapter: "% aborts", Icon: "command", Lines: incident.First(incident.Status("working"), "fire % rm-choose-to-abort")},
			{Title: "Abort at the TM", Chapter: "% aborts", Icon: "command", Lines: incident.First(incident.Status("init"), "fire % tm-abort"),
				Question: "The TM aborts. Can an RM still commit?", Repairs: true},
			{Title: "Prepare every RM", Chapter: "% prepares", Icon: "command", Lines: incident.All(incident.Status("working"), "fire % rm-prepare"),
				Question: "Every RM prepares. Who decides?"},
			incident.Asking("The TM crashes. Can a prepared RM decide?", incident.Crash("Kill the TM", incident.Role("tm"))),
			isolateAndAbort(),
		},
		Warmup: 500 * engine.Millisecond,
		Settle: 10 * engine.Second,
	}
	// With some settings, the RMs all prepare without the reader.
	allVoted := func(s *engine.Snapshot) bool { return len(incident.Status("working")(s)) == 0 }
	for i, in := range box.Incidents {
		box.Incidents[i] = incident.Before(allVoted, in)
	}
	box.Incidents = append(box.Incidents, heal)
	return box
}

// isolateAndAbort keeps the TM's decision from a prepared RM.
func isolateAndAbort() engine.Incident {
	prepared := incident.Status("prepared")
	target := func(s *engine.Snapshot) []engine.NodeID { return append(prepared(s), incident.Status("working")(s)...) }
	in := incident.Between(nil, incident.Isolate("Isolate an RM", target), incident.First(incident.Status("init"), "fire % tm-abort"))
	in.When = func(s *engine.Snapshot) bool { return len(prepared(s)) > 0 }
	return incident.Asking("Can an isolated RM decide on its own?", in)
}
