package swim

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox needs no load: the members probe each other.
func sandbox() *engine.Sandbox {
	members := incident.Role("member")
	return &engine.Sandbox{
		Question: "Can a live member be declared dead?",
		Scenario: "cluster swim member=8 latency=10ms seed=1\n",
		Settings: []engine.Setting{
			{Param: "member", Name: "members", Choices: []string{"4", "8", "12", "30"}},
			{Param: "probe-interval", Name: "ProbeInterval", Choices: []string{"1s", "2s"}},
			{Param: "indirect-checks", Name: "IndirectChecks", Choices: []string{"0", "1", "3"}},
			{Param: "suspicion-mult", Name: "SuspicionMult", Choices: []string{"2", "4", "8"}},
			{Param: "gossip-nodes", Name: "GossipNodes", Choices: []string{"0", "1", "3"}},
		},
		Incidents: []engine.Incident{
			incident.Pause("Pause a member", members, 8*engine.Second),
			incident.Asking("How long until everyone knows of a crash?", incident.Crash("Kill a member", members)),
			{Title: "Cut one link", Chapter: "One link is cut", Icon: "cut", Lines: cutLink,
				Question: "Does one broken link get a member declared dead?"},
			{Title: "Isolate a member", Chapter: "% is isolated", Icon: "cut", Lines: isolateMember,
				Question: "Can members tell a partition from a crash?"},
			incident.Restart("Restart members"),
			incident.Heal(),
		},
		Warmup: 2 * engine.Second,
		Settle: 12 * engine.Second,
		Fixes:  []string{"suspicion-mult=8", "indirect-checks=3"},
	}
}

func isolateMember(s *engine.Snapshot) []string {
	if s.Impaired {
		return nil
	}
	return incident.First(incident.Role("member"), "isolate %")(s)
}

// cutLink cuts the link between the first two running members, which indirect probes can route around.
func cutLink(s *engine.Snapshot) []string {
	running := s.Select(func(m engine.Member) bool { return !m.Down })
	if s.Impaired || len(running) < 2 {
		return nil
	}
	return []string{"cut " + running[0].String() + " " + running[1].String() + " both=true"}
}
