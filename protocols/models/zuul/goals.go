package zuul

import "quorumlab/protocols/engine"

type (
	gatewayForm struct {
		Gateway engine.NodeID `arg:"true" optional:"true"`
	}
	shedForm struct {
		Priority int `arg:"true" optional:"true" min:"1" max:"100" help:"only requests of this priority; default: all"`
	}
	passedForm struct {
		Filter string `help:"only this filter; default: the sum over all filters" oneof:"priority shed route endpoint metrics"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("shed", "how many requests were rejected by load shedding", func(g *engine.Global, f shedForm) (sum int64) {
			for _, n := range engine.Each[*gateway](g) {
				if f.Priority == 0 {
					sum += int64(n.refused)
				} else {
					sum += int64(n.shed[f.Priority])
				}
			}
			return sum
		}).Said("requests shed[ with priority {priority}]").
			Labeled("requests shed").Now(),
		engine.Measure("under-way", "how many requests are in flight at a gateway; with several gateways, the maximum", func(g *engine.Global, f gatewayForm) (most int64) {
			for id, n := range engine.Each[*gateway](g) {
				if f.Gateway == 0 || f.Gateway == id {
					most = max(most, int64(n.inFlight))
				}
			}
			return most
		}).Said("requests in flight[ at {gateway}]").
			Labeled("requests in flight at a gateway").Aliased("in-flight").Now(),
		engine.Measure("passed", "how many requests have reached a filter", func(g *engine.Global, f passedForm) (sum int64) {
			for _, n := range engine.Each[*gateway](g) {
				for i, passed := range n.passed {
					if f.Filter == "" || f.Filter == filterNames[i] {
						sum += int64(passed)
					}
				}
			}
			return sum
		}).Said("filter executions[ ({filter})]").
			Labeled("filter executions").Now(),
	}
}
