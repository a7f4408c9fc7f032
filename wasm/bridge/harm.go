package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/story"
	"quorumlab/wasm/internal/schema"
)

func scoreOf(s story.Score) schema.Score {
	out := schema.Score{Sent: s.Sent, Acknowledged: s.Acknowledged, Failed: s.Failed}
	if s.Acknowledged > 0 {
		out.P99 = new(s.P99)
	}
	return out
}

// countersOf returns a protocol's own counters, if it has any.
func countersOf(a *engine.Answer) []schema.Counter {
	if a == nil {
		return nil
	}
	return schema.Map(a.Counters, counterOf)
}

func counterOf(c *engine.Counter) schema.Counter {
	return schema.Counter{Name: c.Name, Value: c.Value, Note: c.Note, Verdict: convert.UnlessGood(c.Verdict), Since: convert.Since(c.Start)}
}

// harmOf returns the harm counters, each with its first case and the event at which that operation returned.
func harmOf(w *sim.World, counts []sim.HarmCount) []schema.Harm {
	list := make([]schema.Harm, 0, len(counts))
	for _, c := range counts {
		if c.Kind > sim.StaleReads && len(c.Found) == 0 {
			continue
		}
		h := schema.Harm{Name: c.Kind.String(), Title: c.Kind.Title()}
		if c.Unmeasured == "" {
			h.Count = new(len(c.Found))
		}
		if len(c.Found) > 0 {
			h.Says, h.Items = new(c.Found[0].Text), story.Items(&c, w.Ops())
			if op := c.Found[0].Op; op > 0 {
				h.Event = new(w.Ops()[op-1].Return)
			}
		}
		list = append(list, h)
	}
	return list
}
