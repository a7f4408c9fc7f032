package raftsmall

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/replog"
)

// sandbox has a finite load, because only the leader accepts proposals and no client looks for it. The incidents propose further values.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can an uncommitted entry survive a crash?",
		Scenario: "cluster raft-small server=5 election=300ms..600ms heartbeat=100ms latency=20ms seed=1\n" +
			"command n1 campaign\n" +
			"load n1 propose value=v% every=300ms count=3\n",
		Probe: "propose value=probe",
		Settings: []engine.Setting{
			{Param: "server", Name: "servers", Choices: []string{"2", "3", "4", "5", "7"}},
			{Param: "election", Name: "election timeout", Choices: []string{"150ms..300ms", "300ms..600ms", "300ms"}},
			{Param: "heartbeat", Name: "heartbeat interval", Choices: []string{"50ms", "100ms"}},
			{Param: "no-op", Name: "no-op on election", Choices: []string{"false", "true"}},
			{Param: "latency", Name: "network latency", Choices: []string{"5ms", "20ms", "50ms"}},
		},
		Incidents: replog.Incidents(replog.Raft()),
		Fixes:     append([]string{"no-op=true", "election=300ms..600ms"}, replog.Sizes()...),
		Warmup:    1100 * engine.Millisecond,
		Settle:    2 * engine.Second,
	}
}
