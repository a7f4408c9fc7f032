package compose

import (
	"slices"

	"quorumlab/protocols/compose/internal/findings"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

func goals(p *plan.Plan) []engine.Goal {
	sum := func(name, label, help string, of func(*machine.Process) int) engine.Goal {
		return engine.Measure(name, help, func(g *engine.Global, _ struct{}) (n int64) {
			for _, m := range engine.Each[*machine.Process](g) {
				n += int64(of(m))
			}
			return n
		}).Labeled(label).Said(label).Now()
	}
	count := func(name, help string, is func(*machine.Verdict) bool) engine.Goal {
		return sum(name, name+" requests", help, func(m *machine.Process) int { return m.Audit.Count(is) })
	}
	lost := count("lost", "confirmed requests that the audit did not find, and that nothing holds any more", machine.IsLost)
	duplicated := count("duplicated", "requests that took effect more than once, confirmed or not", machine.IsDuplicated).Aliased("doubled")
	unchecked := count("unchecked", "requests whose fate the audit could not tell", machine.IsUnchecked)
	lost.Unmeasured = inconclusive(machine.IsLost, isConfirmedAndUnchecked)
	duplicated.Unmeasured, unchecked.Unmeasured = inconclusive(machine.IsDuplicated, machine.IsUnchecked), unaudited
	partial := count("partly-applied", "failed or lost requests that have some of their effects, but not all", machine.IsPartial)
	partial.Unmeasured = inconclusive(machine.IsPartial, machine.IsUnchecked)
	return []engine.Goal{lost, duplicated, partial, unchecked,
		engine.When("audited", "whether an audit has finished", func(g *engine.Global, _ struct{}) bool { return unaudited(g) == "" }).
			Labeled("the audit has finished").Said("the audit has finished / the audit has not finished").Now(),
		sum("retries", "retries", "attempts after the first, by retry statements of running instances", func(m *machine.Process) int { return m.Counts.Retries }),
		sum("rejected", "rejected requests", "requests that running instances rejected for a full queue", func(m *machine.Process) int { return m.Counts.Rejected }),
		engine.Measure("backlog", "messages that wait for a server's CPU", func(g *engine.Global, _ struct{}) (n int64) {
			for _, m := range engine.Each[*machine.Server](g) {
				n += int64(m.Backlog())
			}
			return n
		}).Labeled("CPU backlog").Said("messages waiting for a CPU").Now(),
		engine.Measure("cost", "the price of all machines, in no particular unit", func(*engine.Global, struct{}) int64 { return int64(p.Cost()) }).
			Labeled("cost").Said("cost"),
	}
}

func isConfirmedAndUnchecked(v *machine.Verdict) bool {
	return machine.IsUnchecked(v) && v.Outcome == machine.WasConfirmed
}

// unaudited says why there are no findings yet, or returns "".
func unaudited(g *engine.Global) string {
	why := "not measured: no audit has run"
	for _, m := range engine.Each[*machine.Process](g) {
		if m.Audit.Op != 0 {
			return "not measured: the audit is still running"
		}
		if m.Audit.Done {
			why = ""
		}
	}
	return why
}

// inconclusive is like unaudited, but also rejects an audit that found no harm of a kind and could not check everything.
func inconclusive(harmed, unknown func(*machine.Verdict) bool) func(*engine.Global) string {
	return func(g *engine.Global) string {
		found, unchecked := 0, 0
		for _, m := range engine.Each[*machine.Process](g) {
			found, unchecked = found+m.Audit.Count(harmed), unchecked+m.Audit.Count(unknown)
		}
		if why := unaudited(g); why != "" || found > 0 || unchecked == 0 {
			return why
		}
		return "not measured: the audit could not read " + say.Count(unchecked, "request", "requests")
	}
}

// harms lists the verdicts of one kind. says completes a clause that starts with the request's ID.
func harms(is func(*machine.Verdict) bool, says func(*machine.Verdict) string) func(*engine.Global, []engine.Op) []engine.Harm {
	return func(g *engine.Global, _ []engine.Op) (harm []engine.Harm) {
		for _, m := range engine.Each[*machine.Process](g) {
			for i := range m.Audit.Verdicts {
				if v := &m.Audit.Verdicts[i]; is(v) {
					harm = append(harm, engine.Harm{Op: v.Op, Text: machine.RequestID(v.Op) + " " + says(v)})
				}
			}
		}
		return harm
	}
}

// outcome says what a request's visitor saw.
func outcome(v *machine.Verdict, confirmed string) string {
	return [...]string{machine.WasConfirmed: confirmed, machine.HadFailed: "failed", machine.WasOpen: "has had no response"}[v.Outcome]
}

func audit(p *plan.Plan) engine.Audit {
	a := engine.Audit{
		Keep:       machine.Keep,
		Unmeasured: inconclusive(func(v *machine.Verdict) bool { return machine.IsLost(v) || machine.IsDuplicated(v) }, machine.IsUnchecked),
		Lost: harms(machine.IsLost, func(v *machine.Verdict) string {
			if v.Partial {
				return "was confirmed, but it is " + v.Remains
			}
			if v.Instead != "" {
				return "was confirmed, but the audit found " + engine.Plain(v.Instead) + " in its place"
			}
			return "was confirmed, but the audit did not find it"
		}),
		Duplicated: harms(machine.IsDuplicated, func(v *machine.Verdict) string {
			return say.Sprintf("%s, but took effect %d times", outcome(v, "was confirmed once"), v.Times)
		}),
		Waiting: harms(machine.IsWaiting, func(v *machine.Verdict) string {
			return outcome(v, "was confirmed") + ", and the audit found it still waiting in " + v.Waiting
		}),
		FailedButApplied: harms(machine.IsApplied, func(v *machine.Verdict) string { return "failed, but it is " + v.Remains }),
	}
	a.Lost = withKeyedWrites(p, a.Lost, func(w findings.Writes) []findings.Finding { return w.Dropped })
	a.Waiting = withKeyedWrites(p, a.Waiting, func(w findings.Writes) []findings.Finding { return w.Waiting })
	writes := map[string]string{} // by the route that reads them
	for _, s := range p.Services {
		for _, h := range s.Routes {
			if h.Route.Value != "" {
				writes[h.Target.Value] = h.Route.Value
			}
		}
	}
	if len(writes) > 0 {
		a.Stale = func(g *engine.Global, ops []engine.Op) []engine.Harm {
			return staleReads(findings.Of(p, g), ops, writes)
		}
	} else if p.WatchesKeys() {
		a.Stale = func(g *engine.Global, ops []engine.Op) (harm []engine.Harm) {
			for _, f := range findings.Of(p, g).StaleReads(ops) {
				harm = append(harm, engine.Harm{Op: f.Op, Text: f.Text})
			}
			return harm
		}
	}
	return a
}

// staleReads finds confirmed reads that missed a write confirmed before they began: they returned the $id of an older write, or something
// that no write stored under their key. Writes that overlap may take effect in either order.
func staleReads(run *findings.Run, ops []engine.Op, writes map[string]string) (harm []engine.Harm) {
	type target struct{ route, key string }
	byTarget, byID := map[target][]*engine.Op{}, map[string]*engine.Op{}
	for i := range ops {
		byID[machine.RequestID(ops[i].ID)] = &ops[i]
		if c, ok := ops[i].Out.(machine.Confirmed); ok {
			t := target{ops[i].In.(machine.Visit).Route, c.Key}
			byTarget[t] = append(byTarget[t], &ops[i])
		}
	}
	for i := range ops {
		read := &ops[i]
		c, ok := read.Out.(machine.Confirmed)
		if !ok {
			continue
		}
		seen, got, wanted := byID[c.Value], engine.Plain(c.Value), target{writes[read.In.(machine.Visit).Route], c.Key}
		if c.Value == "" {
			got = "nothing"
		} else if seen != nil {
			visit, _ := seen.In.(machine.Visit)
			if written, confirmed := seen.Out.(machine.Confirmed); visit.Route != wanted.route || confirmed && written.Key != wanted.key {
				seen = nil
			}
		}
		for _, w := range slices.Backward(byTarget[wanted]) {
			if seen != nil && w.Call <= seen.Return && !run.FailedBefore(seen.ID, w.ID) {
				break
			}
			if w.Return < read.Call {
				harm = append(harm, engine.Harm{Op: read.ID, Text: say.Sprintf("%s read %s for %s after %s was confirmed", c.ID, got, c.Key, machine.RequestID(w.ID))})
				break
			}
		}
	}
	return harm
}

func panels() []engine.Panel {
	chart := func(name, legend string, curves ...engine.Curve) engine.Panel {
		return engine.Panel{Name: name, Kind: engine.ChartPanel, Legend: legend, Every: engine.Second, Curves: (*engine.Curves)(&curves)}
	}
	return []engine.Panel{
		chart("availability", "share of requests that were confirmed, each second", engine.Curve{Name: "confirmed", Of: "success op=visit"}),
		chart("latency", "time to a response, each second", engine.Curve{Name: "median", Of: "p50 op=visit"}, engine.Curve{Name: "p99", Of: "p99 op=visit"}),
	}
}
