package world

import (
	"cmp"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

type faultKind int

const (
	crash       faultKind = iota
	crashAtSave           // or like crash, if no Save comes in time
	crashAtSend           // likewise, just after a server has sent a message
	partition
	isolate
	cutOneWay
	slowLink
	packetLoss
)

// family is the same for the kinds that one action repairs.
func (k faultKind) family() faultKind {
	switch k {
	case crashAtSave, crashAtSend:
		return crash
	case isolate, cutOneWay:
		return partition
	}
	return k
}

// drawMix returns the kinds of faults for one call of RandomFaults, each as often as its weight. Some calls have only crashes or only
// network faults, because a bug often needs several of one kind in a row.
func drawMix(r *engine.Rand) []faultKind {
	crashes := []faultKind{crashAtSave, crashAtSave, crashAtSave, crashAtSave, crashAtSend, crashAtSend, crashAtSend, crash}
	network := []faultKind{partition, partition, partition, partition, partition, isolate, isolate, cutOneWay, slowLink, packetLoss}
	return [][]faultKind{crashes, network, slices.Concat(crashes, network)}[r.IntN(3)]
}

func (n *nemesis) drawKind() faultKind { return n.mix[n.r.IntN(len(n.mix))] }

// drawFault returns a fault of f's kind, or of its family if the hosts allow none, and completes f. It returns nil if there is none.
func (n *nemesis) drawFault(f *injected, overlapping bool) *recording.Fault {
	n.w.mu.Lock()
	defer n.w.mu.Unlock()
	var all []*host // in random order
	for _, h := range n.hosts {
		all = slices.Insert(all, n.r.IntN(len(all)+1), h)
	}
	servers := slices.DeleteFunc(slices.Clone(all), func(h *host) bool { return h.Client })
	if f.down != nil { // it has just sent a message
		servers = []*host{f.down}
	}
	f.repair = action("heal", nil)
	switch {
	case f.kind.family() == crash && len(servers) > 0:
		return n.drawCrash(f, servers, overlapping)
	case f.kind == packetLoss:
		fault := action("set", nil)
		fault.Loss = new(min(1_000_000, n.w.network.loss+engine.PerMillion(100_000*(1+n.r.IntN(5)))))
		f.repair = action("set", nil)
		f.repair.Loss = new(n.w.network.loss)
		return fault
	case f.kind == slowLink && len(all) > 1:
		return n.drawSlowLink(f, all)
	case overlapping && f.kind.family() != partition:
		return nil
	case f.kind == partition && len(servers) > 1:
		minority := 1 + n.r.IntN(len(servers)/2)
		return action("partition", sortedNames(servers[:minority]), sortedNames(servers[minority:]))
	case f.kind == cutOneWay && len(servers) > 0 && len(all) > 1: // requests arrive, but responses don't
		others := slices.DeleteFunc(all, func(h *host) bool { return h == servers[0] })
		return action("cut", []string{servers[0].Name, others[0].Name})
	}
	f.kind = isolate
	return hostFault("isolate", all[0])
}

func (n *nemesis) drawCrash(f *injected, servers []*host, overlapping bool) *recording.Fault {
	silent := n.r.IntN(silentEvery) == 0
	i := slices.IndexFunc(servers, func(h *host) bool { return h.process != nil && (h.durable || !overlapping) })
	if i < 0 {
		return nil
	}
	f.down, f.repair = servers[i], hostFault("restart", servers[i])
	fault := hostFault("crash", f.down)
	fault.Silent = silent
	return fault
}

// drawSlowLink adds a delay to one direction, if possible of a link in use. The repair restores what the test had set.
func (n *nemesis) drawSlowLink(f *injected, all []*host) *recording.Fault {
	from := all[0]
	inUse := slices.IndexFunc(all[1:], func(to *host) bool { return n.w.network.link(from, to).sends > 0 })
	to := all[1+max(inUse, 0)]
	l := n.w.network.link(from, to)
	f.repair = action("link", []string{from.Name, to.Name})
	f.repair.Latency, f.repair.Loss = l.latency, l.loss
	fault := *f.repair
	usual := cmp.Or(l.latency, &n.w.network.latency).Draw(&n.r)
	slow := duration(engine.Time(usual)).Round(grain(n.length)) + n.draw(n.usual*2/3)
	fault.Latency = new(engine.Exactly(engine.Duration(slow.Microseconds())))
	return &fault
}

func action(verb string, groups ...[]string) *recording.Fault {
	return &recording.Fault{Verb: verb, Groups: groups}
}

func sortedNames(hosts []*host) (names []string) {
	for _, h := range hosts {
		names = append(names, h.Name)
	}
	slices.Sort(names)
	return names
}
