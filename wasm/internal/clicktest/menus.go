package clicktest

import (
	"fmt"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// fromMenu returns a line of one of the menus, or "" if that menu is empty.
func (v *Visit) fromMenu() string {
	ids := v.targets()
	if len(ids) == 0 {
		return ""
	}
	switch n := v.random.IntN(24); {
	case n < 8:
		return v.onNode(ids[0])
	case n < 16:
		return v.onNetwork(ids)
	case v.basic:
		return ""
	case n < 18:
		return v.onMessage()
	case n < 20:
		to, command := v.command()
		return "command " + to.String() + " " + command
	case n < 21:
		node, _ := v.world.Node(ids[0])
		return pick(v, "add "+node.Role.Name, "remove "+ids[0].String())
	case n < 22:
		return v.onWaiting()
	}
	return v.fromMore(ids)
}

// targets returns the nodes that a click may name, in random order.
func (v *Visit) targets() []engine.NodeID {
	clientsToo := v.oneIn(5)
	ids := v.world.Snapshot(nil).Select(func(m engine.Member) bool { return clientsToo || !m.Outside })
	rest := ids
	if len(ids) > 0 && v.oneIn(2) { // a reader often aims at the first node, which leads
		rest = ids[1:]
	}
	v.random.Shuffle(len(rest), func(i, j int) { rest[i], rest[j] = rest[j], rest[i] })
	return ids
}

func (v *Visit) onNode(node engine.NodeID) string {
	id := node.String()
	switch v.random.IntN(8) {
	case 0:
		return "lose " + id
	case 1:
		return "pause " + id + v.sometimes(3, "for="+v.while())
	case 2:
		return "slow " + id + " speed=" + pick(v, "20%", "20%", "10%")
	case 3:
		return "skew " + id + " " + pick(v, "rate=50%", "rate=150%", "rate=200%", "offset="+pick(v, "", "-")+v.while())
	case 4:
		return "manual " + id + " on" + v.sometimes(4, "patience="+v.while())
	}
	return "crash " + id + v.sometimes(6, pick(v, "disk=kept", "disk=torn", "silent=true"))
}

func (v *Visit) onNetwork(ids []engine.NodeID) string {
	a := ids[0].String()
	if len(ids) == 1 { // its only links are to clients
		ids = append(ids, v.world.Snapshot(nil).Select(func(m engine.Member) bool { return m.Outside })...)
	}
	b := ids[min(1, len(ids)-1)].String()
	switch v.random.IntN(8) {
	case 0:
		return "isolate " + a
	case 1:
		return "cut " + a + " " + b + v.sometimes(2, "both=true")
	case 2:
		k := 1 + v.random.IntN(max(1, len(ids)-1))
		return sim.Line(sim.Partition{Groups: [][]engine.NodeID{slices.Sorted(slices.Values(ids[:k])), slices.Sorted(slices.Values(ids[k:]))}})
	case 3, 4, 5:
		setting := pick(v, "loss=50%", "loss=100%", "loss=50%", "loss=100%", "latency=200ms", "latency=2s", "latency=10s",
			pick(v, "dup=50%", "order=any latency=1ms..200ms", "order=fifo"))
		return "link " + a + " " + b + " " + setting + pick(v, " both=true", " both=true", " both=true", "")
	}
	return "hold " + pick(v, "from="+a, "to="+a, "from="+a, "to="+a, "from="+a+" to="+b)
}

// onMessage waits for a message to be in flight, and acts on it.
func (v *Visit) onMessage() string {
	w := v.world
	for i := 0; i < 200 && len(w.InFlight()) == 0 && w.Next(w.Now()+engine.Time(v.settle())); i++ {
	}
	w.Run(w.Now() + 3)
	m := pick(v, w.InFlight()...)
	switch {
	case m.Body == nil:
		return ""
	case v.oneIn(2):
		return "hold" + v.sometimes(2, fmt.Sprintf("from=%v to=%v", m.From, m.To)) + " kind=" + engine.Quote(engine.KindOf(m.Body))
	}
	return fmt.Sprintf(pick(v, "drop %v", "duplicate %v", "deliver %v", "delay %v by=1s"), m.ID)
}

// onWaiting acts on what earlier clicks have stopped: held messages, and the inboxes and timers of nodes that are driven by hand.
func (v *Visit) onWaiting() string {
	var messages, timers []string
	for _, m := range v.world.InFlight() {
		switch m.State {
		case sim.IsHeld:
			messages = append(messages, "drop held", "deliver "+m.ID.String())
		case sim.Waiting:
			messages = append(messages, "drop "+m.ID.String(), "deliver "+m.ID.String())
		}
	}
	for _, id := range v.world.Global().IDs {
		if node, _ := v.world.Node(id); node.Flags&sim.FlagManual != 0 {
			for _, t := range v.world.Timers(id) {
				timers = append(timers, sim.Line(sim.Fire{Node: id, Timer: t.Body, Scope: t.Scope}))
			}
		}
	}
	if len(timers) > 0 && v.oneIn(2) {
		return pick(v, timers...)
	}
	return pick(v, messages...)
}

// fromMore returns one of the rare actions: those of the menu "More", a lesson's controls, and a move to another region.
func (v *Visit) fromMore(ids []engine.NodeID) string {
	id := ids[0].String()
	switch v.random.IntN(7) {
	case 0:
		to, command := v.command()
		return "load " + to.String() + " " + command + pick(v, " think=", " every=") + v.while() + v.sometimes(2, pick(v, "count=5", "until="+(v.world.Now()+engine.Time(v.settle())).String()))
	case 1:
		nodes := engine.AppendIDs(nil, slices.Sorted(slices.Values(ids[:1+v.random.IntN(len(ids))])), ',')
		return fmt.Sprintf("fail %s every=exp(%v) for=exp(%s)", nodes, 2*v.settle(), v.while()) +
			v.sometimes(4, pick(v, "disk=kept", "disk=torn", "disk=gone")) + v.sometimes(2, "count=2")
	case 2:
		return fmt.Sprint("choose ", id, " ", v.random.IntN(2), " ", v.random.IntN(3))
	case 3:
		decision := pick(v, v.Protocol.Decisions...)
		return "decide " + pick(v, ids...).String() + " " + decision.Name + " " + pick(v, decision.OptionNames()...) +
			v.sometimes(4, fmt.Sprint("about=t", len(v.world.Ops())+1))
	case 4:
		s := pick(v, v.Protocol.Sandbox.Settings...)
		return "set " + pick(v, s.Param+"="+engine.Quote(pick(v, s.Choices...)), pick(v, "loss=10%", "dup=10%", "latency=100ms"))
	case 5:
		return "region " + pick(v, v.world.Regions()...).Name + " " + id
	}
	return fmt.Sprint("reseed ", 1+v.random.IntN(99))
}
