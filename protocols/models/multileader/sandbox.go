package multileader

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	leaders := incident.Role("leader")
	return &engine.Sandbox{
		Question: "What if two leaders write the same key?",
		Scenario: "cluster multileader leader=2 client=2 merge=500ms latency=40ms seed=1\ncommand c1 add key=cart item=milk\n" +
			"load c1 increment key=likes by=1 think=2s\nload c2 increment key=likes by=1 think=3s\n",
		Settings: []engine.Setting{
			{Param: "leader", Name: "leaders", Choices: []string{"2", "3"}},
			{Param: "registers", Name: "conflict resolution", Choices: []string{lww, siblings}},
			{Param: "stamps", Name: "timestamps", Choices: []string{clock, hybrid}},
			{Param: "sets", Name: "set CRDT", Choices: []string{observed, lww, union}},
			{Param: "merge", Name: "replication delay", Choices: []string{"100ms", "500ms", "2s"}},
		},
		Incidents: []engine.Incident{
			incident.WithClients(engine.Incident{Title: "Write concurrently", Chapter: "Both clients write", Icon: "command",
				Lines: always("command c1 put key=color value=red", "command c2 put key=color value=blue")}),
			incident.WithClients(engine.Incident{Title: "Edit the cart twice", Question: "Do concurrent edits of a set both survive?",
				Chapter: "Both clients edit the cart", Icon: "command",
				Lines: always("command c1 remove key=cart item=milk", "command c2 add key=cart item=tea")}),
			incident.WithClients(engine.Incident{Title: "Set a clock ahead", Question: "Can a later write lose to an earlier one?",
				Chapter: "%'s clock jumps", Icon: "skew", Lines: incident.First(leaders, "skew % offset=5s",
					"command c1 put key=color value=red", "load c2 put key=color value=blue every=3s count=1")}),
			incident.Asking("Can an isolated leader accept writes?", incident.Isolate("Isolate a leader", leaders)),
			incident.Heal(),
		},
		Warmup: 3 * engine.Second,
		Settle: 5 * engine.Second,
		Fixes:  []string{"registers=siblings", "sets=observed", "registers=siblings sets=observed", "stamps=hybrid"},
	}
}

func always(lines ...string) func(*engine.Snapshot) []string {
	return func(*engine.Snapshot) []string { return lines }
}
