package story

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// AnswerOf returns a protocol's answer in a world, or nil if it declares none. harms is the result of [sim.World.AllHarms]. It completes
// the counters for harm, and adds one for each kind that has occurred and that the engine doesn't count.
func AnswerOf(w *sim.World, harms []sim.HarmCount) *engine.Answer {
	if w.Protocol().Answer == nil {
		return nil
	}
	return answerFrom(w, w.Snapshot(harms), harms)
}

func answerFrom(w *sim.World, from *engine.Snapshot, harms []sim.HarmCount) *engine.Answer {
	a := engine.AnswerOf(w.Protocol(), from)
	if a == nil {
		return nil
	}
	for _, kind := range sim.HarmKinds() {
		h := sim.HarmCount{Kind: kind, Unmeasured: "not measured"}
		if int(kind) < len(harms) {
			h = harms[kind]
		}
		i := slices.IndexFunc(a.Counters, func(c *engine.Counter) bool { return c.Harm == kind.String() })
		if i < 0 && len(h.Found) > 0 {
			i = len(a.Counters)
			a.Count([...]string{"Lost", "Duplicated", "Stale reads"}[kind], "").Harm = kind.String()
		}
		switch {
		case i < 0:
		case h.Unmeasured != "":
			a.Counters[i].Value, a.Counters[i].Note = "–", "not measured"
		default:
			c := a.Counters[i].When(len(h.Found) > 0, verdictOf(kind))
			c.Value, c.Note = strconv.Itoa(len(h.Found)), Items(&h, w.Ops())
			if strings.HasSuffix(c.Note, " ×"+c.Value) { // cases that all read the same add nothing to their count
				c.Note = ""
			}
		}
	}
	return a
}

// verdictOf returns the best verdict that a run with a kind of harm can have.
func verdictOf(kind sim.HarmKind) engine.Verdict {
	if kind == sim.StaleReads {
		return engine.Degraded
	}
	return engine.Broken
}
