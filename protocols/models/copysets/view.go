package copysets

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
)

// Panel names.
const (
	panelSets   = "copysets"
	panelLosses = "losses"
)

// maxSets is how many copysets the panel shows, largest first.
const maxSets = 12

// View shows the master, its copysets and the results of the last simulation.
func (m *master) View(v *engine.View) {
	v.Status("master")
	if v.Brief() || m.plans == nil {
		return
	}
	sets := slices.Clone(m.plans.of("").Sets)
	v.Field("placement", m.plans.Used)
	v.Field("copysets", len(sets))
	order.Sort(len(sets), func(i, j int) bool {
		if a, b := len(sets[i].Chunks), len(sets[j].Chunks); a != b {
			return a > b
		}
		return sets[i].Chunks[0] < sets[j].Chunks[0]
	}, func(i, j int) { sets[i], sets[j] = sets[j], sets[i] })
	for _, s := range sets[:min(len(sets), maxSets)] {
		row := v.Row(panelSets)
		row.Name = string(engine.AppendIDs(nil, s.Machines, ' '))
		row.Cell(strconv.Itoa(len(s.Chunks)), 0, engine.Unmarked)
	}
	if m.outages.Times > 0 {
		m.outages.Random.view(v.Row(panelLosses), random)
		m.outages.Copysets.view(v.Row(panelLosses), copysets)
	}
}

func (t *lossStats) view(row *engine.Row, name string) {
	row.Name = name
	for _, n := range t.Losses {
		row.Cell(strconv.Itoa(n), 0, engine.Unmarked)
	}
}

// View shows a machine.
func (m *machine) View(v *engine.View) {
	v.Status("storing")
	if len(m.chunks) == 0 {
		v.Status("empty")
	}
	v.Tally("%", say.Count(len(m.chunks), "chunk", "chunks"))
	v.Field("chunks", m.chunks)
}
