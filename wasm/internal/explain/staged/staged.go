// Package staged decides whether a run is drawn on its protocol's stage.
package staged

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// Scene returns a world's scene, or nil if its protocol has no stage. A run with regions has a scene only if that frames each of them
// as a group named "Zone NAME". Otherwise it is drawn as a map of its regions.
func Scene(w *sim.World, harms []sim.HarmCount) *engine.Scene {
	if s, mapped := Draw(w, harms); !mapped {
		return s
	}
	return nil
}

// Draw is like [Scene], but also returns the scene of a run that is drawn as a map.
func Draw(w *sim.World, harms []sim.HarmCount) (s *engine.Scene, mapped bool) {
	if w.Protocol().Stage == nil {
		return nil, false
	}
	s = engine.DrawScene(w.Protocol(), w.StageSnapshot(harms))
	for _, r := range w.Regions() {
		if !slices.ContainsFunc(s.Groups, func(g *engine.Group) bool { return g.Name == "Zone "+r.Name }) {
			return s, true
		}
	}
	return s, false
}
