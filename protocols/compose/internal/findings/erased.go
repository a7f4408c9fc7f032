package findings

import (
	"slices"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
)

// An entry is one request's write to one slot. All its attempts store the same value, so any of them can restore it.
type entry struct {
	slot
	op engine.OpID
}

// erased returns the writes that a part has acknowledged and then lost, as in a failover. A later write hides that from any read, so
// this asks the engine's own audit.
func (r *Run) erased() map[entry]bool {
	all := map[entry]bool{}
	for _, part := range r.plan.Parts {
		if !part.Kind.KeepsLog {
			continue
		}
		for _, lost := range part.Protocol.Audit.Lost(machine.Within(part, r.global), r.acknowledgedBy(part)) {
			w := &r.writes[lost.Op-1]
			all[entry{slot{r.step(w).Place, w.Key}, w.Op}] = true
		}
	}
	return all
}

// acknowledgedBy returns a part's signed writes as operations of its clients. Each one's ID is its index in r.writes, plus 1.
func (r *Run) acknowledgedBy(part *plan.Part) (ops []engine.Op) {
	for i := range r.writes {
		w := &r.writes[i]
		step := r.step(w)
		knownValue := step.Holds() && step.Signed() && !slices.Contains(step.Variables, "token")
		if step.Part != part || !knownValue || w.Result != machine.Applied || w.Op == 0 {
			continue
		}
		variables := map[string]string{"id": machine.RequestID(w.Op), "key": w.Key}
		if command, err := step.Fill(func(name string) string { return variables[name] }); err == nil {
			ops = append(ops, engine.Op{ID: engine.OpID(i + 1), In: command, Out: w.Result})
		}
	}
	return ops
}
