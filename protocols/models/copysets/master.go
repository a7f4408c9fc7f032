package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// The master decides which machines store each chunk.
type master struct {
	engine.Config[Params]
	plans   *Plans          // persisted; nil until a machine reports
	placed  []engine.NodeID // machines that have stored their chunks; persisted
	outages outageResults   // results of the last simulation
}

// The master's disk keys.
const (
	onDiskPlans  = "plans"
	onDiskPlaced = "placed"
)

func (m *master) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if e.Restart {
			m.restart(e.Disk, out)
		}
	case Report:
		m.plan(out)
		m.reported(in.From, len(e.Chunks), out)
	case Placed:
		if !slices.Contains(m.placed, in.From) {
			m.placed = append(m.placed, in.From)
			order.Numbers(m.placed)
			out.Persist(onDiskPlaced, m.placed)
		}
	case PowerCut:
		m.plan(out)
		m.powerCut(in.Op, e, out)
	}
}

// plan computes the placement, once.
func (m *master) plan(out *engine.Out) {
	if m.plans != nil {
		return
	}
	m.plans = makePlans(m.Of('n'), m.Params, out.Choose)
	out.Persist(onDiskPlans, m.plans)
	out.Chapter("Chunks are placed")
	out.Note("% places % replicas of each chunk, using %.", m.ID, m.Params.Copies, say.Count(len(m.plans.of("").Sets), "copyset", "copysets"))
}

// restart resends chunks to every machine that has not acknowledged them.
func (m *master) restart(disk *engine.Disk, out *engine.Out) {
	if p := new(Plans); disk.Get(onDiskPlans, p) {
		m.plans = p
	}
	disk.Get(onDiskPlaced, &m.placed)
	m.plan(out)
	for _, id := range m.Of('n') {
		m.send(id, out)
	}
}

func (m *master) send(to engine.NodeID, out *engine.Out) {
	if chunks := m.plans.of("").on(to); len(chunks) > 0 && !slices.Contains(m.placed, to) {
		out.Send(to, Place{chunks})
	}
}

// reported sends a machine that has just started its chunks, unless it has acknowledged them before.
func (m *master) reported(from engine.NodeID, has int, out *engine.Out) {
	if has == 0 && slices.Contains(m.placed, from) {
		out.Note("% restarts with an empty disk: its replicas are lost.", from)
	}
	m.send(from, out)
}

func (m *master) powerCut(op engine.OpID, e PowerCut, out *engine.Out) {
	if m.outages.Times == 0 {
		out.Chapter("Outages are simulated")
	}
	m.outages = simulateOutages(m.plans, m.Of('n'), e, out.Choose)
	r, c := &m.outages.Random, &m.outages.Copysets
	outages := say.Count(m.outages.Times, "outage", "outages")
	out.Note("Random placement loses data in % of % (% in total).", r.losses(), outages, say.Count(r.Chunks, "chunk", "chunks"))
	out.Note("Copyset placement loses data in % of % (% in total).", c.losses(), outages, say.Count(c.Chunks, "chunk", "chunks"))
	out.Return(op, Lose{m.outages.of(m.plans.Used).losses()})
}
