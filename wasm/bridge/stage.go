package bridge

import (
	"maps"
	"slices"

	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/staged"
	"quorumlab/wasm/internal/schema"
)

// addStage adds the protocol's scene to a frame, if it has one, and the names that the scene and the scenario give to nodes.
func (s *session) addStage(f *schema.Frame, w *sim.World, harms []sim.HarmCount) {
	scene, mapped := staged.Draw(w, harms)
	if mapped && w.Protocol().System != nil {
		f.Boxes = convert.Groups(scene.Groups)
	}
	hasNames := w.Protocol().System == nil && w.Protocol().Recorded == nil // their IDs are sent as their names
	given, messages := phrase.Given(s.script)
	names := phrase.Names{}
	if scene != nil && !mapped {
		if hasNames && len(given) > 0 {
			given.Rename(scene)
		}
		scene.Phrases = append(messages, scene.Phrases...)
		f.Stage = convert.Stage(scene)
		names.AddFrom(scene)
	}
	if !hasNames {
		return
	}
	maps.Copy(names, given)
	for _, id := range slices.Sorted(maps.Keys(names)) {
		f.Names.Add(id, names[id])
	}
}
