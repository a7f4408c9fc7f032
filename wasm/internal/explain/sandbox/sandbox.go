// Package sandbox applies a protocol's [engine.Sandbox] to runs: it finds the moment for an incident, translates the names of settings, and
// recognizes the sandbox's scenario.
package sandbox

import (
	"math"
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Of returns a protocol's sandbox, or an empty one.
func Of(p *engine.Protocol) *engine.Sandbox {
	if p.Sandbox == nil {
		return &engine.Sandbox{}
	}
	return p.Sandbox
}

// Await runs a world on until the phase that an incident is tied to, for at most the sandbox's time to settle. It does nothing if the
// incident has no phase, or does not apply.
func Await(w *sim.World, in *engine.Incident) {
	if in.When == nil || len(in.Lines(w.Snapshot(nil))) == 0 {
		return
	}
	for limit := w.Now() + engine.Time(Settle(w.Protocol())); len(scenario.IncidentLines(w, in)) == 0 && w.Next(limit); {
	}
}

// Rewind returns the earlier event and time at which to apply an incident that is pressed after event k, when its phase is over. That is
// one warm-up after the last action, so no action is undone. ok is false if there is no need to go back, or if it would not help.
func Rewind(rec *sim.Recording, k sim.EventID, in *engine.Incident) (to sim.EventID, at engine.Time, ok bool) {
	if in.Missed == nil {
		return 0, 0, false
	}
	w, err := rec.Seek(k)
	if err != nil || !in.Missed(w.Snapshot(nil)) {
		return 0, 0, false
	}
	if n := w.Actions(); n > 0 {
		at = rec.Actions()[n-1].At.At
	}
	at += engine.Time(Of(w.Protocol()).Warmup)
	if to = rec.CountTo(sim.Position{At: at, Place: math.MaxInt}); to >= k {
		return 0, 0, false
	}
	if w, err = rec.Seek(to); err != nil {
		return 0, 0, false
	}
	s := w.Snapshot(nil)
	return to, at, !in.Missed(s) && len(in.Lines(s)) > 0
}

// Matches reports whether a script is its protocol's sandbox scenario, apart from the settings and a warm-up.
func Matches(s *scenario.Script) bool {
	p := s.Cluster.Protocol
	if p.Sandbox == nil || len(s.Branches) > 1 {
		return false
	}
	own, err := scenario.Parse(p.Sandbox.Scenario, func(string) *engine.Protocol { return p })
	return err == nil && slices.Equal(statements(s), statements(own))
}

// statements returns the script's statements, without run lines that stay within the warm-up and without "at 0ms".
func statements(s *scenario.Script) (all []string) {
	left := s.Cluster.Protocol.Sandbox.Warmup
	for _, it := range s.Branches[0].Items {
		if pass, ok := it.Do.(scenario.Pass); ok && pass.For <= left {
			left -= pass.For
			continue
		}
		if it.At != nil && it.At.At == 0 {
			it.At = nil
		}
		if it.Do != nil {
			all = append(all, it.String())
		}
	}
	return all
}

// Settle returns how long the effects of a fault take to play out: what the sandbox declares, or else a guess from the protocol's time
// scale.
func Settle(p *engine.Protocol) engine.Duration {
	switch {
	case Of(p).Settle > 0:
		return p.Sandbox.Settle
	case p.Minutes:
		return 2 * engine.Minute
	case p.Seconds:
		return 15 * engine.Second
	}
	return 2 * engine.Second
}
