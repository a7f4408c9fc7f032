package saga

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	shipping := incident.Role("shipping")

	killOrders := incident.Asking("The Order service crashes. Is anything blocked?", incident.Crash("Kill order service", incident.Role("orders")))
	killOrders.When = after(Reserving)
	killOrders.Compare = []engine.Comparison{
		{Label: "under 2PC", Protocol: "twophase", Incident: "Kill the coordinator"},
		{Label: "under 3PC", Protocol: "threephase", Incident: "Kill the coordinator"},
	}
	return &engine.Sandbox{
		Question: "A step fails. Who undoes the earlier ones?",
		Scenario: "cluster saga customer=1 style=orchestrated credit=1000000 chairs=1000 places=1000 again=200ms tries=3 retry=1s latency=50ms seed=2\n" +
			"load c1 buy think=1500ms\n",
		Settings: []engine.Setting{
			{Param: "style", Name: "coordination", Choices: []string{orchestrated, choreographed}},
			{Param: "tries", Name: "attempts (0: no limit)", Choices: []string{"0", "3", "5"}},
			{Param: "again", Name: "retry interval", Choices: []string{"200ms", "500ms"}},
			{Param: "pending", Name: "semantic lock", Choices: []string{"false", "true"}},
			{Param: "loss", Name: "message loss", Choices: []string{"0%", "10%"}},
		},
		Incidents: []engine.Incident{
			{Title: "Fill the truck", Chapter: "The truck is full", Icon: "load", When: after(Paying), Lines: setRoom(true, "0")},
			incident.Asking("A service is down. Who gets their money back?", incident.Crash("Kill Shipping", shipping)),
			killOrders,
			incident.Asking("A step times out. Was the card charged?", incident.Pause("Pause Payment", incident.Role("payment"), 3*engine.Second)),
			{Title: "Cancel an order", Chapter: "% cancels", Icon: "command", Question: "Can a completed order be undone?",
				Lines: incident.First(incident.Role("customer"), "command % cancel")},
			{Title: "Make Shipping fail", Chapter: "% starts failing", Icon: "slow", Question: "A step returns errors. Retry, or compensate?",
				Lines: incident.First(shipping, "command % fail times=3")},
			incident.Restart("Restart services"),
			{Title: "Empty the truck", Chapter: "The truck has room", Icon: "heal", Repairs: true, Lines: setRoom(false, "1000")},
		},
		Warmup: 4 * engine.Second,
		Settle: 3600 * engine.Millisecond, // ends between two orders, so that the stage shows a whole one
	}
}

// after returns the phase in which an undecided order has committed a step and no later one. It also holds whenever the next order may
// not get that far.
func after(step Step) func(*engine.Snapshot) bool {
	return func(s *engine.Snapshot) bool {
		v := overviewOf(s)
		if slices.ContainsFunc(s.Members, func(m engine.Member) bool { return m.Down }) || v.books[Reserving].Left == 0 {
			return true
		}
		return slices.ContainsFunc(v.unfinished(), func(p *progress) bool {
			return p.job.Phase == doing && p.holds(step) && p.deeds[step+1].Says == 0 && p.job.At <= step
		})
	}
}

// setRoom returns the Lines that change the room on the truck, provided that it has some now, or that it has none.
func setRoom(hasRoom bool, room string) func(*engine.Snapshot) []string {
	return func(s *engine.Snapshot) []string {
		if (booksOf(s.Running, Shipping).Left > 0) != hasRoom {
			return nil
		}
		return incident.First(incident.Role("shipping"), "command % truck room="+room)(s)
	}
}
