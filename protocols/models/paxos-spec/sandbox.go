package paxosspec

import (
	"slices"

	"quorumlab/protocols/engine"
)

// sandbox slows the actions down to seconds. The first ballot starts at once, and the others wait for an incident to start them.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can a later ballot choose another value?",
		Scenario: "cluster paxos-spec acceptors=3 values=2 ballots=4 phase1a=1h phase1b=500ms..2s phase2a=500ms..2s phase2b=500ms..2s seed=1\n" +
			"fire s1 phase1a 0\n",
		Settings: []engine.Setting{
			{Param: "acceptors", Name: "Acceptor", Choices: []string{"2", "3", "4", "5"}},
			{Param: "values", Name: "Value", Choices: []string{"1", "2", "3"}},
			{Param: "ballots", Name: "Ballot", Choices: []string{"2", "3", "4"}},
			{Param: "phase2b", Name: "Phase2b delay", Choices: []string{"100ms", "500ms..2s", "3s"}},
		},
		Incidents: []engine.Incident{
			{Title: "Start a new ballot", Chapter: "A new ballot starts", Icon: "command", When: decided, Lines: startBallot},
			{Title: "Preempt the ballot", Chapter: "A higher ballot starts", Icon: "command", Lines: preempt, Missed: voted,
				Question: "Can a ballot be stopped before it chooses?"},
		},
		Warmup: 100 * engine.Millisecond,
		Settle: 8 * engine.Second,
	}
}

// decided holds once a value is chosen, or if a ballot was preempted and may never choose one.
func decided(s *engine.Snapshot) bool {
	n := nodeOf(s)
	return n != nil && (len(n.chosen()) > 0 || n.began(1))
}

// voted holds once an acceptor has voted, after which a higher ballot may come too late.
func voted(s *engine.Snapshot) bool {
	n := nodeOf(s)
	return n != nil && slices.ContainsFunc(n.acceptors, func(a acceptor) bool { return a.maxVBal != none })
}

// preempt starts the next ballot while no value is chosen.
func preempt(s *engine.Snapshot) []string {
	if n := nodeOf(s); n == nil || len(n.chosen()) > 0 {
		return nil
	}
	return startBallot(s)
}

// startBallot starts the lowest ballot that has not begun.
func startBallot(s *engine.Snapshot) []string {
	for id, n := range engine.Each[*node](s.Running) {
		for b := range int8(n.start.Ballots) {
			if !n.began(b) {
				return []string{"fire " + id.String() + " " + engine.Print(Phase1a{Bal: b})}
			}
		}
	}
	return nil
}
