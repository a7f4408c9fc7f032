package atlas

import "quorumlab/protocols/engine"

type (
	ofExpr struct {
		Expr Expr          `arg:"true" help:"a stack language expression"`
		At   engine.NodeID `help:"the mirror to query; default: the first one that is up"`
	}
	named struct {
		Name string        `arg:"true" optional:"true" help:"the metric name; default: all metrics"`
		At   engine.NodeID `help:"the mirror to query; default: the one with the most time series"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.Measure("value", "the value of an expression in the last complete step, rounded to an integer; the maximum if it returns several time series, and 0 if there is no data",
			func(g *engine.Global, f ofExpr) int64 {
				for id, m := range engine.Each[*mirror](g) {
					if f.At == 0 || f.At == id {
						return maxValue(f.Expr, &m.store)
					}
				}
				return 0
			}).Said("{expr}[ on {at}]").Labeled("query value").Now(),
		engine.Measure("series", "how many time series a mirror stores (the cardinality)", func(g *engine.Global, f named) int64 {
			count := 0
			for id, m := range engine.Each[*mirror](g) {
				if f.At == 0 || f.At == id {
					count = max(count, m.store.countSeries(f.Name))
				}
			}
			return int64(count)
		}).Said("time series[ named {name}][ on {at}]").Labeled("time series").Now(),
		engine.Measure("error", "the error, in percent, of a mirror’s p99 latency relative to the p99 of all requests so far",
			func(g *engine.Global, _ struct{}) int64 { return p99Error(g) }).Said("percent error in the p99").Labeled("p99 error (%)").Now(),
		engine.When("firing", "whether any alert rule is firing", func(g *engine.Global, _ struct{}) bool {
			for _, a := range engine.Each[*alert](g) {
				if a.firing() {
					return true
				}
			}
			return false
		}).Said("an alert is firing / no alert is firing").Labeled("an alert fires").Now(),
		engine.Measure("alarms", "how many times an alert has fired", func(g *engine.Global, _ struct{}) int64 {
			return alarms(g, func(engine.Time, *Params) bool { return true })
		}).Said("alerts fired").Labeled("alerts fired").Aliased("alerts").Now(),
		engine.Measure("mistaken", "how many alerts fired although the error rate stayed below 1% in that step and the 10 before it",
			func(g *engine.Global, _ struct{}) int64 {
				return alarms(g, func(at engine.Time, p *Params) bool {
					step := int64(at / engine.Time(p.Step))
					for _, v := range engine.Each[*visitors](g) {
						if v.outage(step-10, step) {
							return false
						}
					}
					return true
				})
			}).Said("false alarms").Labeled("false alarms").Aliased("false-alarms").Now(),
	}
}

func maxValue(e Expr, s *store) int64 {
	lines, _ := evaluate(e, s)
	value := noData
	for i := range lines {
		value = max(value, lines[i].last())
	}
	if value == noData {
		return 0
	}
	return scaled(int64(value), 1, int64(one))
}

// countSeries returns the number of series of a metric, or of all metrics if name is empty.
func (s *store) countSeries(name string) (count int) {
	for i := range s.Series {
		if name == "" || s.Series[i].Tags[tagName] == name {
			count++
		}
	}
	return count
}

func (a *alert) firing() bool {
	for i := range a.rules {
		if a.rules[i].Firing {
			return true
		}
	}
	return false
}

func alarms(g *engine.Global, which func(at engine.Time, p *Params) bool) (count int64) {
	for _, a := range engine.Each[*alert](g) {
		for i := range a.rules {
			for _, at := range a.rules[i].Alarms {
				if which(at, &a.Params) {
					count++
				}
			}
		}
	}
	return count
}
