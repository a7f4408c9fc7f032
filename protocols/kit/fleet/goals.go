package fleet

import (
	"slices"

	"quorumlab/protocols/engine"
)

type (
	callerNode interface {
		engine.Node
		caller() *Caller
	}
	serviceNode interface {
		engine.Node
		service() *Service
	}
	listedForm struct {
		Caller   engine.NodeID `arg:"true"`
		Instance engine.NodeID `arg:"true"`
	}
	callerForm struct {
		Caller engine.NodeID `arg:"true" optional:"true" help:"the caller; if omitted, all callers"`
	}
)

// Goals returns the goals that all registries share.
func Goals() []engine.Goal {
	return []engine.Goal{
		engine.When("listed", "whether an instance is in a caller's list", func(g *engine.Global, f listedForm) bool {
			c, up := engine.Find[callerNode](g, f.Caller)
			return up && slices.Contains(c.caller().list, f.Instance)
		}).Labeled("a caller lists an instance").Said("{instance} is in {caller}'s instance list / {instance} is not in {caller}'s instance list").Now(),
		engine.Measure("dead-calls", "how many calls to instances timed out or were refused", func(g *engine.Global, f callerForm) (sum int64) {
			for id, c := range engine.Each[callerNode](g) {
				if f.Caller == 0 || f.Caller == id {
					sum += int64(c.caller().failed)
				}
			}
			return sum
		}).Labeled("failed calls").Said("failed calls[ from {caller}]").Aliased("failed-calls").Now(),
		engine.Measure("missed", "how many running instances are missing from a caller's list (the maximum over all callers if none is named)", func(g *engine.Global, f callerForm) int64 {
			most := 0
			for id, c := range engine.Each[callerNode](g) {
				if f.Caller == 0 || f.Caller == id {
					most = max(most, missed(g, c.caller().list))
				}
			}
			return int64(most)
		}).Labeled("instances missing from a list").Said("running instances missing from {caller|a caller}'s list").Aliased("missing-instances").Now(),
	}
}

func missed(g *engine.Global, list []engine.NodeID) (n int) {
	for id, s := range engine.Each[serviceNode](g) {
		if !s.service().ended && !slices.Contains(list, id) {
			n++
		}
	}
	return n
}
