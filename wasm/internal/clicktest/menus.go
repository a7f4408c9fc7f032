package clicktest

import (
	"fmt"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// fromMenu returns a line of one of the menus, and the line that ends it, if there is one. It returns no line if the menu is empty.
func (v *Visit) fromMenu() (line, undo string) {
	s := v.world.Snapshot(nil)
	clientsToo := v.random.IntN(5) == 0
	ids := s.Select(func(m engine.Member) bool { return clientsToo || !m.Outside })
	if len(ids) == 0 {
		return "", ""
	}
	if aimed := v.random.IntN(2) == 0; aimed { // a reader often aims at the first node, which leads
		v.random.Shuffle(len(ids)-1, func(i, j int) { ids[i+1], ids[j+1] = ids[j+1], ids[i+1] })
	} else {
		v.random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	}
	switch n := v.random.IntN(21); {
	case n < 8:
		return v.onNode(ids[0].String())
	case n < 16:
		return v.onNetwork(ids)
	case n < 18:
		return v.onMessage()
	case n < 20:
		return v.command(pick(v, s.Members...)), ""
	}
	return pick(v, "add "+s.Member(ids[0]).Role, "remove "+ids[0].String()), ""
}

func (v *Visit) onNode(id string) (line, undo string) {
	crash := [2]string{"crash " + id, "restart " + id}
	click := pick(v, crash, crash, crash, [2]string{"lose " + id, "restart " + id}, [2]string{"pause " + id, "resume " + id},
		[2]string{"slow " + id + " speed=20%", "slow " + id + " speed=100%"},
		[2]string{"skew " + id + " rate=" + pick(v, "50%", "150%", "200%"), "skew " + id + " rate=100%"},
		[2]string{"manual " + id + " on", "manual " + id + " off"})
	return click[0], click[1]
}

func (v *Visit) onNetwork(ids []engine.NodeID) (line, undo string) {
	if len(ids) < 2 {
		return "", ""
	}
	a, pair := ids[0].String(), ids[0].String()+" "+ids[1].String()
	switch v.random.IntN(8) {
	case 0:
		return "isolate " + a, "heal"
	case 1:
		return "cut " + pair + pick(v, "", " both=true"), "heal"
	case 2:
		k := 1 + v.random.IntN(len(ids)-1)
		return sim.Line(sim.Partition{Groups: [][]engine.NodeID{slices.Sorted(slices.Values(ids[:k])), slices.Sorted(slices.Values(ids[k:]))}}), "heal"
	case 3, 4, 5:
		return "link " + pair + " " + pick(v, "loss=50%", "loss=100%", "latency=200ms", "latency=2s", "latency=10s") + " both=true", "link " + pair + " both=true"
	}
	filter := pick(v, "from=", "to=") + a
	return "hold " + filter, "release " + filter
}

// onMessage waits for a message to be in flight, and acts on it.
func (v *Visit) onMessage() (line, undo string) {
	w := v.world
	for i := 0; i < 200 && len(w.InFlight()) == 0 && w.Next(w.Now()+engine.Time(v.Protocol.Sandbox.Settle)); i++ {
	}
	w.Run(w.Now() + 3)
	flying := w.InFlight()
	if len(flying) == 0 {
		return "", ""
	}
	m := pick(v, flying...)
	if v.random.IntN(2) == 0 {
		filter := pick(v, fmt.Sprintf("from=%v to=%v ", m.From, m.To), "") + "kind=" + engine.Quote(engine.KindOf(m.Body))
		return "hold " + filter, "release " + filter
	}
	return fmt.Sprintf(pick(v, "drop %v", "duplicate %v", "deliver %v", "delay %v by=1s"), m.ID), ""
}

// command returns one of a node's commands, with its form's default values.
func (v *Visit) command(m engine.Member) string {
	node, _ := v.world.Node(m.ID)
	if len(node.Role.Commands) == 0 {
		return ""
	}
	return "command " + m.ID.String() + " " + engine.Print(pick(v, node.Role.Commands...))
}
