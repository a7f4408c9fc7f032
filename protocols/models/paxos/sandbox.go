package paxos

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox opens during the first ballot, on a network so slow that there is time to interfere. Only proposers learn the chosen value, so
// a rival that comes later still has to run a ballot to find it. A value is chosen only once, so the incidents that contest it rewind.
func sandbox() *engine.Sandbox {
	proposer := incident.Status("proposing", "preparing", "learned")
	early := func(question string, in engine.Incident) engine.Incident {
		return incident.Before(phase2, incident.Asking(question, in))
	}
	rival := engine.Incident{Title: "Propose a rival", Chapter: "% wants bar", Icon: "command",
		Lines: incident.First(rivals, "command % propose value=bar")}
	return &engine.Sandbox{
		Question: "Two proposers compete. Which value wins?",
		Scenario: "cluster paxos server=5 learn=proposer latency=400ms..600ms patience=3s..4s backoff=1s..4s seed=1\n" +
			"command n1 propose value=foo\n",
		Settings: []engine.Setting{
			{Param: "server", Name: "acceptors", Choices: []string{"3", "4", "5", "7"}},
			{Param: "learn", Name: "learners", Choices: []string{learnProposer, learnAll}},
			{Param: "backoff", Name: "backoff", Choices: []string{"100ms", "1s..4s"}},
			{Param: "patience", Name: "ballot timeout", Choices: []string{"3s..4s", "6s..8s"}},
		},
		Incidents: []engine.Incident{
			early("", rival),
			tooLate(),
			early("The proposer crashes. Is its value lost?", incident.Crash("Kill the proposer", proposer)),
			early("Can a minority choose a value?",
				engine.Incident{Title: "Partition 2–3", Chapter: "The network splits", Icon: "cut", Lines: partition}),
			early("Is a majority of the acceptors enough?", incident.Crash("Kill an acceptor", bystanders)),
			early("Can a proposer choose a value on its own?", incident.Isolate("Isolate the proposer", proposer)),
			restart(),
			incident.Heal(),
		},
		RewindReason: "A chosen value never changes. This incident has to come before the choice",

		Fixes:  []string{"backoff=1s..4s"},
		Warmup: 100 * engine.Millisecond,
		Settle: 8 * engine.Second,
	}
}

// phase2 holds once an acceptor has accepted a value, after which a fault or a rival may come too late to matter.
func phase2(s *engine.Snapshot) bool {
	for _, n := range engine.Each[*server](&s.Global) {
		if n.Voted > 0 {
			return true
		}
	}
	return false
}

// isChosen holds if a server knows the chosen value, or a majority's last acceptance is in the same ballot.
func isChosen(s *engine.Snapshot) bool {
	votes := map[int]int{}
	for _, n := range engine.Each[*server](&s.Global) {
		if votes[n.Voted]++; n.chosen != "" || n.Voted > 0 && votes[n.Voted] >= majority(n.acceptors) {
			return true
		}
	}
	return false
}

// tooLate proposes a third value once one is chosen. It does not apply while a fault may prevent that.
func tooLate() engine.Incident {
	return engine.Incident{Title: "Propose too late", Chapter: "% wants baz", Icon: "command", When: isChosen,
		Question: "Can a higher ballot change a chosen value?", Lines: func(s *engine.Snapshot) []string {
			faulty := s.Impaired || slices.ContainsFunc(s.Members, func(m engine.Member) bool { return m.Down || m.Paused })
			if faulty && !isChosen(s) {
				return nil
			}
			return incident.First(rivals, "command % propose value=baz")(s)
		}}
}

// rivals targets the servers that have no proposal in progress, from the last one back. Those that have learned the value come last,
// because they return it without a ballot.
func rivals(s *engine.Snapshot) (ids []engine.NodeID) {
	var learned []engine.NodeID
	for id, n := range engine.Each[*server](&s.Global) {
		switch {
		case len(n.ops) > 0:
		case n.chosen != "":
			learned = append(learned, id)
		default:
			ids = append(ids, id)
		}
	}
	slices.Reverse(ids)
	slices.Reverse(learned)
	return append(ids, learned...)
}

// bystanders targets the servers that have never proposed.
func bystanders(s *engine.Snapshot) (ids []engine.NodeID) {
	for id, n := range engine.Each[*server](&s.Global) {
		if n.ballot == 0 {
			ids = append(ids, id)
		}
	}
	return ids
}

// restart restarts the servers that are down, and retries the Propose commands that their crashes interrupted.
func restart() engine.Incident {
	in := incident.Restart("Restart servers")
	restarts := in.Lines
	in.Lines = func(s *engine.Snapshot) []string {
		lines := restarts(s)
		for _, p := range historyOf(s).proposals() {
			if op := s.History.Op(p.op); s.Member(p.by).Down && !op.Acknowledged() {
				lines = append(lines, "command "+p.by.String()+" propose value="+engine.Quote(p.wanted))
			}
		}
		return lines
	}
	return in
}

// partition separates the largest minority, from n1 on, from the other servers.
func partition(s *engine.Snapshot) []string {
	ids := s.OfRole("server")
	if s.Impaired || len(ids) < 3 {
		return nil
	}
	line := "partition"
	for i, id := range ids {
		if i == (len(ids)-1)/2 {
			line += " |"
		}
		line += " " + id.String()
	}
	return []string{line}
}
