package findings

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// endLoads replaces the starting run with one whose loads end where it does, since a search issues only its own commands. No action
// ends a load, so the load's own line has to change, and a counterexample is then no branch of the reader's run.
func (h *job) endLoads() error {
	w := h.from.Head()
	awaits := slices.ContainsFunc(w.Ops(), func(op sim.Op) bool { return op.Open() }) // a response can make a load go on
	if w.Ending() != nil || !slices.ContainsFunc(h.from.Actions(), isLoad) || !w.Loaded() && !awaits {
		return nil
	}
	take := scenario.Take{Name: scenario.Main, Until: w.Now()}
	for _, a := range h.from.Actions() {
		if load, ok := a.Action.(sim.Load); ok {
			end := endOf(load, w)
			if end <= a.At.At {
				continue
			}
			load.Until = end
			a.Action = load
		}
		take.Actions = append(take.Actions, a)
	}
	script := h.script.Recorded([]scenario.Take{take})
	run, err := scenario.Run(script)
	if err != nil {
		return err
	}
	h.from, h.start = run.Main().Recording(), script.String()
	return nil
}

func isLoad(a sim.Placed) bool {
	_, ok := a.Action.(sim.Load)
	return ok
}

// endOf returns the last time at which a load may issue a command. That is before any command that is still queued at one of its
// clients, which no node has seen yet.
func endOf(load sim.Load, w *sim.World) engine.Time {
	end := w.Now()
	if load.Until > 0 {
		end = min(end, load.Until)
	}
	for slot, id := range w.Global().IDs {
		_, _, queued := w.Opened(slot)
		if len(queued) == 0 || !slices.Contains(load.To, id) {
			continue
		}
		for _, op := range w.Ops() {
			if op.ID == queued[0] {
				end = min(end, op.CallAt-1)
			}
		}
	}
	return end
}
