package tcommit

import "quorumlab/protocols/engine"

// sandbox lets the RMs prepare, and leaves the decision to an incident, however long the page has been open.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "One RM aborts. Can another still commit?",
		Scenario: "cluster tcommit managers=3 prepare=1s..3s decide-commit=1h decide-abort=1h seed=1\n",
		Settings: []engine.Setting{
			{Param: "managers", Name: "resource managers", Choices: []string{"2", "3", "5", "7"}},
			{Param: "prepare", Name: "Prepare delay", Choices: []string{"1s..3s", "2s..9s"}},
			{Param: "decide-commit", Name: "commit delay", Choices: []string{"1s..3s", "1h"}},
			{Param: "decide-abort", Name: "abort delay", Choices: []string{"4s", "1h"}},
		},
		Incidents: []engine.Incident{
			{Title: "Abort at an RM", Chapter: "An RM aborts", Icon: "command", Lines: fireFirst[DecideAbort], Missed: hasDecided},
			{Title: "Commit at an RM", Chapter: "An RM commits", Icon: "command", Question: "One RM commits. Can another still abort?",
				Lines: commitFirst, Missed: hasDecided, When: func(s *engine.Snapshot) bool { return fireFirst[DecideCommit](s) != nil }},
			{Title: "Prepare an RM", Chapter: "An RM prepares", Icon: "command", Question: "Does preparing decide the outcome?",
				Lines: fireFirst[Prepare], Missed: func(s *engine.Snapshot) bool { return hasDecided(s) || fireFirst[Prepare](s) == nil }},
		},
		Warmup: 500 * engine.Millisecond,
		Settle: 10 * engine.Second,
	}
}

func hasDecided(s *engine.Snapshot) bool {
	_, n := specification(s)
	return n.count(committed)+n.count(aborted) > 0
}

// commitFirst also applies while RMs are still working, so that the incident can wait for them.
func commitFirst(s *engine.Snapshot) []string {
	if _, n := specification(s); n.count(working) > 0 && n.count(aborted) == 0 {
		return fireFirst[Prepare](s)
	}
	return fireFirst[DecideCommit](s)
}

// fireFirst takes the first enabled action of type A.
func fireFirst[A any](s *engine.Snapshot) []string {
	for id, n := range engine.Each[*node](s.Running) {
		for _, action := range n.enabled() {
			if _, ok := action.(A); ok {
				return []string{"fire " + id.String() + " " + engine.Print(action)}
			}
		}
	}
	return nil
}
