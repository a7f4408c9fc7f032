package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
)

type (
	placementForm struct {
		Placement string `arg:"true" optional:"true" oneof:"random copysets"`
	}
	machineForm struct {
		Machine engine.NodeID `arg:"true"`
	}
)

func copiesApart(g *engine.Global) error {
	for _, m := range engine.Changed[*master](g) {
		if m.plans == nil {
			continue
		}
		for _, s := range m.plans.of("").Sets {
			for i, id := range s.Machines[1:] {
				if id == s.Machines[i] {
					return engine.Violated("%v stores two replicas of chunk %d", id, s.Chunks[0])
				}
			}
		}
	}
	return nil
}

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("placed", "whether every machine has stored its chunks", func(g *engine.Global, _ struct{}) bool {
			m := planned(g)
			return m != nil && !slices.ContainsFunc(m.Of('n'), func(id engine.NodeID) bool {
				return !slices.Contains(m.placed, id) && len(m.plans.of("").on(id)) > 0
			})
		}).Said("all chunks are placed / not all chunks are placed").
			Labeled("all chunks are placed"),
		engine.Measure("copysets", "how many distinct sets of machines store all replicas of some chunk", func(g *engine.Global, f placementForm) int64 {
			if m := planned(g); m != nil {
				return int64(len(m.plans.of(f.Placement).Sets))
			}
			return 0
		}).Said("copysets[ with placement={placement}]").
			Labeled("copysets"),
		engine.Measure("scatter", "how many other machines store replicas of a machine’s chunks", func(g *engine.Global, f machineForm) int64 {
			if m := planned(g); m != nil {
				return int64(m.plans.of("").scatter(f.Machine))
			}
			return 0
		}).Said("{machine}'s scatter width").
			Labeled("scatter width").Aliased("scatter-width"),
		engine.Measure("lost", "how many chunks have no replica on a running machine", lost).Said("chunks with no live replica").
			Labeled("chunks with no live replica"),
		engine.Measure("losses", "how many outages in the last simulation lost data", func(g *engine.Global, f placementForm) int64 {
			if m := planned(g); m != nil {
				return int64(m.lossStats(f.Placement).losses())
			}
			return 0
		}).Said("outages that lose data[ with placement={placement}]").
			Labeled("outages that lose data"),
		engine.Measure("taken", "how many chunks were lost in total in the last simulation", func(g *engine.Global, f placementForm) int64 {
			if m := planned(g); m != nil {
				return int64(m.lossStats(f.Placement).Chunks)
			}
			return 0
		}).Said("chunks lost across all outages[ with placement={placement}]").
			Labeled("chunks lost across all outages").Aliased("chunks-lost"),
	}
}

// planned returns the master if it has computed the placement, or nil.
func planned(g *engine.Global) *master {
	for _, m := range engine.Each[*master](g) {
		if m.plans != nil {
			return m
		}
	}
	return nil
}

func (m *master) lossStats(placement string) *lossStats {
	if placement == "" {
		placement = m.plans.Used
	}
	return m.outages.of(placement)
}

// lost counts the fully placed chunks that have no replica on a running machine. A machine has either all of its chunks or none.
func lost(g *engine.Global, _ struct{}) (n int64) {
	m := planned(g)
	if m == nil {
		return 0
	}
	for _, s := range m.plans.of("").Sets {
		if !slices.ContainsFunc(s.Machines, func(id engine.NodeID) bool {
			at, up := engine.Find[*machine](g, id)
			return !slices.Contains(m.placed, id) || up && len(at.chunks) > 0
		}) {
			n += int64(len(s.Chunks))
		}
	}
	return n
}
