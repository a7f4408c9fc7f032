package eventsourcing

import (
	"slices"

	"quorumlab/protocols/engine"
)

type (
	viewForm struct {
		Projection engine.NodeID `arg:"true"`
	}
	atForm struct {
		At int `optional:"true" help:"the version up to which events are replayed; by default the latest" min:"1" max:"1000000"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("balance", "the balance computed by replaying the log, regardless of the projections", func(g *engine.Global, f atForm) int64 {
			events := logOf(g)
			if f.At > 0 {
				events = events[:min(f.At+1, len(events))]
			}
			return int64(fold(events).Balance)
		}).Said("dollars in the account according to the log[ at version {at}]").Labeled("balance in the log"),
		engine.Measure("view", "the balance in a projection's read model", func(g *engine.Global, f viewForm) int64 {
			return int64(viewOf(g, f.Projection).Balance)
		}).Said("dollars in {projection}'s read model").Labeled("balance in a projection").Aliased("read-model"),
		engine.Measure("version", "the version of the latest event", func(g *engine.Global, _ struct{}) int64 {
			return int64(len(logOf(g)) - 1)
		}).Said("the version of the latest event").Labeled("latest version"),
		engine.Measure("behind", "projection lag: how many events a projection has not applied yet", func(g *engine.Global, f viewForm) int64 {
			return int64(len(logOf(g)) - viewOf(g, f.Projection).Next)
		}).Said("events that {projection} has not applied yet").Labeled("projection lag").Aliased("lag"),
		engine.Measure("replayed", "how many events a projection replayed in its last rebuild", func(g *engine.Global, f viewForm) int64 {
			p, _ := engine.Find[*projection](g, f.Projection)
			if p == nil {
				return 0
			}
			return int64(p.replayed)
		}).Said("events replayed in {projection}'s last rebuild").Labeled("events replayed"),
		engine.Measure("repeated", "the version of the first event that duplicates an earlier operation, or 0 if there is none", func(g *engine.Global, _ struct{}) int64 {
			return int64(firstDuplicate(logOf(g)))
		}).Said("the version of the first duplicate event").Labeled("version of the first duplicate").Aliased("first-duplicate"),
	}
}

// logOf returns the log, from disk if the store is down.
func logOf(g *engine.Global) []Event {
	for i, id := range g.IDs {
		if s, up := g.Nodes[i].(*store); up {
			return s.events
		} else if d := g.Disk(i); id.Letter() == 'n' && d != nil {
			return engine.Records[Event](d, onDiskEvents)
		}
	}
	return nil
}

// viewOf returns a projection's read model, from disk if it is down.
func viewOf(g *engine.Global, id engine.NodeID) (v View) {
	if p, up := engine.Find[*projection](g, id); up {
		return p.view
	}
	if i := slices.Index(g.IDs, id); i >= 0 && id.Letter() == 'p' && g.Disk(i) != nil {
		g.Disk(i).Get(onDiskView, &v)
	}
	return v
}

func firstDuplicate(events []Event) int {
	seen := map[Name]bool{}
	for i, e := range events {
		if seen[e.Name.operation()] {
			return i
		}
		seen[e.Name.operation()] = true
	}
	return 0
}
