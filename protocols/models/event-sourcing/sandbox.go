package eventsourcing

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	projections := incident.Role("projection")
	return &engine.Sandbox{
		Question: "Can one deposit be counted twice?",
		Scenario: "cluster event-sourcing client=2 names=new latency=30ms seed=1\nload c1 deposit 50 think=1s\nload c2 balance think=1500ms\n",
		Settings: []engine.Setting{
			{Param: "names", Name: "event ID on retry", Choices: []string{newNames, keptNames}},
			{Param: "expected", Name: "expected version check", Choices: []string{"true", "false"}},
			{Param: "snapshot-every", Name: "events per snapshot", Choices: []string{"0", "5", "10"}},
			{Param: "push", Name: "projection delay", Choices: []string{"10ms", "500ms"}},
		},
		Incidents: []engine.Incident{
			{Title: "Drop append acks", Chapter: "Acknowledgments go missing", Icon: "cut", Lines: dropAcks},
			{Title: "Withdraw all, twice", Chapter: "Two withdrawals race", Icon: "command", Lines: withdrawTwice,
				Question: "Can two clients spend the same balance?"},
			{Title: "Rebuild a projection", Chapter: "% is reset", Icon: "command", Lines: incident.First(projections, "command % rebuild"),
				Question: "Can a read model be thrown away?"},
			incident.Asking("What happens while a projection is paused?", incident.Pause("Pause a projection", projections, 4*engine.Second)),
			incident.Asking("What still works without the event store?", incident.Crash("Kill the store", incident.Role("store"))),
			{Title: "Repair everything", Chapter: "Everything is repaired", Icon: "heal", Lines: repair, Repairs: true},
		},
		Warmup: 4 * engine.Second,
		Settle: 7 * engine.Second,
		Fixes:  []string{"names=kept", "expected=true", "push=10ms"},
	}
}

func dropAcks(s *engine.Snapshot) []string {
	if s.Impaired {
		return nil
	}
	return []string{"link n1 c1 kind=Appended loss=60%"}
}

// withdrawTwice has both clients withdraw the whole balance at once.
func withdrawTwice(s *engine.Snapshot) []string {
	n, up := engine.Find[*store](s.Running, engine.ID('n', 1))
	if !up || n.state.Balance <= 0 {
		return nil
	}
	return []string{engine.Sprint("command c1 withdraw %", n.state.Balance), engine.Sprint("command c2 withdraw %", n.state.Balance)}
}

// repair also undoes dropAcks, which healing the network does not.
func repair(s *engine.Snapshot) []string {
	lines := incident.Repair().Lines(s)
	if s.Impaired {
		lines = append(lines, "link n1 c1")
	}
	return lines
}
