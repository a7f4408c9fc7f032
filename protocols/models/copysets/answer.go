package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/internal/storecard"
)

// maxNamed is the most machines that a title lists.
const maxNamed = 4

// answer says whether the failed machines include a whole copyset.
func answer(a *engine.Answer) {
	p, plan, outages := a.Params.(Params), &Plan{}, &outageResults{}
	var placed, failed, erased []engine.NodeID
	for _, m := range engine.Each[*master](&a.Global) {
		if m.plans != nil {
			plan, placed, outages = m.plans.of(""), m.placed, &m.outages
		}
	}
	for _, id := range placed {
		m, exists := engine.Find[*machine](&a.Global, id)
		if !exists || len(m.chunks) == 0 || storecard.Wiped(&a.Snapshot, id) {
			failed, erased = append(failed, id), append(erased, id)
		} else if cause.Absence(&a.Snapshot, id) != "" {
			failed = append(failed, id)
		}
	}
	offline, fewest := 0, p.Copies // fewest is the lowest number of replicas that a chunk has on machines that are in service
	for _, set := range plan.Sets {
		left := len(without(set.Machines, failed))
		fewest = min(fewest, left)
		if left == 0 {
			offline += len(set.Chunks)
		}
	}
	losses := outages.of(p.Placement).losses()
	a.CountLost("Chunks lost")
	a.Count("Fewest replicas", "%", fewest).Noting("of % in service", p.Copies).When(offline > 0, engine.Degraded)
	a.Count("Copysets", "%", len(plan.Sets)).Noting("in use")
	if outages.Times == 0 {
		a.Count("Outages with loss", "–")
	} else {
		a.Count("Outages with loss", "%", losses).Noting("of % simulated", outages.Times)
	}

	if len(a.Lost) > 0 && len(erased) > 0 { // a machine that is only down has destroyed nothing
		failed = erased
	}
	var hit [][]engine.NodeID // the copysets that have failed as a whole
	for _, set := range plan.Sets {
		if len(without(set.Machines, failed)) == 0 {
			hit = append(hit, set.Machines)
		}
	}
	who := prose.Nodes(failed)
	if len(failed) > maxNamed {
		who = say.Count(len(failed), "machine", "machines")
	}
	switch {
	case len(placed) == 0:
		return
	case len(a.Lost) > 0 && hit != nil:
		a.Conclude(engine.Broken, "Data lost", "Losing % destroyed % of % chunks", who, len(a.Lost), p.Chunks)
		a.Explain("A chunk is lost when its whole copyset fails, and each of the % in use is another way for that to happen.", len(plan.Sets))
	case offline > 0:
		a.Conclude(engine.Degraded, "Offline", "Without %, % of % chunks can't be read", who, offline, p.Chunks)
		a.Explain("Each still has a replica on the disk of a machine that is out of service.")
	case len(failed) > 0:
		a.Conclude(engine.Good, "Fewer replicas", "Every chunk survives the failure of %", who)
		a.Explain("No copyset has failed as a whole, of the % in use.", len(plan.Sets))
		if len(erased) > 0 {
			a.Explain("This model does not re-replicate what a lost disk held.")
		}
	case outages.Times > 0:
		a.Conclude(engine.Good, "No loss", "No chunk is lost, but % of % simulated outages would lose some", losses, outages.Times)
		if losses == 0 {
			a.Conclude(engine.Good, "No loss", "No chunk is lost, and none would be in % simulated outages", outages.Times)
		}
	default:
		a.Conclude(engine.Good, "No loss", "Every chunk has all of its replicas")
	}
	if outages.Times > 0 && len(failed) == 0 {
		a.Explain("Each outage destroys %.", say.Count(outages.Dark, "random machine", "random machines"))
	} else if outages.Times > 0 {
		a.Explain("Of % simulated outages of %, % lost data.", outages.Times, say.Count(outages.Dark, "machine", "machines"), losses)
	}
	sets := engine.AtName("copysets")
	a.Because(a.Past.Sent(Place{}).First(nil), "", "The master spreads % chunks over %", p.Chunks, say.Count(len(plan.Sets), "copyset", "copysets"))
	switch {
	case len(hit) > 1:
		a.Because(a.Past.Present(), sets, "% copysets have failed as a whole, and their chunks have no replica elsewhere", len(hit))
	case hit != nil:
		a.Because(a.Past.Present(), sets, "% form a copyset, so its chunks have no replica elsewhere", prose.Nodes(hit[0]))
	default:
		a.Because(a.Past.Present(), sets, "Every chunk has at least % on machines that are in service", say.Count(fewest, "replica", "replicas"))
	}
}

// without returns the machines that are not among others.
func without(machines, others []engine.NodeID) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(machines), func(id engine.NodeID) bool { return slices.Contains(others, id) })
}
