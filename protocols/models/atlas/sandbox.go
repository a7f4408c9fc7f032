package atlas

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
	"quorumlab/protocols/internal/serving"
)

func sandbox() *engine.Sandbox {
	healthy := serving.Matching(func(i *instance) bool { return !i.fails })
	return &engine.Sandbox{
		Question: "How long until an outage fires an alert?",
		Scenario: "cluster atlas step=5s work=exp(100ms) patience=2s latency=2ms seed=1\n" +
			"command e1 rule name,requestsPerSecond,:eq,status,500,:eq,:and,:sum,0.3,:gt\n" +
			"command e1 rule name,ssCpuUser,:eq,:max,80,:gt\n" +
			"load c1 get every=exp(125ms)\n",
		Settings: []engine.Setting{
			{Param: "step", Name: "step", Choices: []string{"2s", "5s", "10s"}},
			{Param: "instance", Name: "instances", Choices: []string{"2", "4", "8"}},
			{Param: "atlas", Name: "mirrors", Choices: []string{"1", "2", "3"}},
			{Param: "rollup", Name: "rollup", Choices: []string{none, byNode}},
			{Param: "meters", Name: "meters", Choices: []string{all, counters}},
		},
		Incidents: []engine.Incident{
			{Title: "Break an instance", Chapter: "% returns errors", Icon: "command", Lines: incident.First(healthy, "command % fail")},
			incident.Slow("Slow an instance", healthy, "4%"),
			{Title: "Kill all instances", Chapter: "Every instance crashes", Icon: "crash", Lines: incident.All(incident.Role("instance"), "crash %"),
				Question: "Does a total outage fire an alert?"},
			incident.Asking("Do alerts survive losing a mirror?", incident.Crash("Kill a mirror", incident.Role("atlas"))),
			incident.Asking("Who notices when the metrics stop?", incident.Crash("Kill the publisher", incident.Role("publish"))),
			serving.Repair(serving.Matching(func(i *instance) bool { return i.fails }), "command % recover"),
		},
		Warmup: 60 * engine.Second,
		Settle: 32 * engine.Second,
	}
}
