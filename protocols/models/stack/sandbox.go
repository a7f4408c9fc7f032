package stack

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

// sandbox orders only products whose pages nobody views, so that no page is stale until an incident makes it so.
func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can a confirmed order be lost?",
		Scenario: "cluster stack balancer=1 app=3 cache=1 queue=1 store=2 lag=2s failover=by-itself takeover=6s cache-ttl=20s proxy-timeout=3s latency=5ms seed=1\n" +
			"load c1 look chair every=exp(300ms)\n" +
			"load c1 look lamp every=exp(400ms)\n" +
			"load c1 look sofa every=exp(500ms)\n" +
			"load c1 order table every=700ms\n",
		Settings: []engine.Setting{
			{Param: "app", Name: "app servers", Choices: []string{"1", "2", "3", "4"}},
			{Param: "cache", Name: "caches", Choices: []string{"0", "1", "2"}},
			{Param: "queue", Name: "order queues", Choices: []string{"0", "1"}},
			{Param: "store", Name: "databases", Choices: []string{"1", "2", "3"}},
			{Param: "copies", Name: "replication", Choices: []string{async, sync}},
			{Param: "failover", Name: "failover", Choices: []string{none, byItself}},
		},
		Incidents: []engine.Incident{
			incident.Crash("Kill the primary", incident.Status("leading")),
			incident.Asking("Does the shop survive losing an app server?", incident.Crash("Kill an app server", incident.Role("app"))),
			incident.Asking("Does the shop survive losing its cache?", incident.Crash("Kill the cache", incident.Role("cache"))),
			incident.Asking("Does the shop survive losing its load balancer?", incident.Crash("Kill the balancer", incident.Role("balancer"))),
			{Title: "Order a cached item", Chapter: "A chair is ordered", Icon: "command", Lines: incident.First(incident.Role("visitors"), "command % order chair"),
				Question: "Does a page show the latest order?"},
			incident.Repair(),
		},
		Warmup: 6 * engine.Second,
		Settle: 14 * engine.Second,
		Fixes:  []string{"copies=sync", "copies=sync store=3", "failover=by-itself", "cache=0 queue=0", "copies=sync cache=0 queue=0"},
	}
}
