package bridge

import (
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/staged"
	"quorumlab/wasm/internal/schema"
)

// addStage adds the protocol's scene to a frame, if it has one.
func addStage(f *schema.Frame, w *sim.World, harms []sim.HarmCount) {
	s, mapped := staged.Draw(w, harms)
	if mapped && w.Protocol().System != nil {
		f.Boxes = convert.Groups(s.Groups)
	}
	if s == nil || mapped {
		return
	}
	f.Stage = convert.Stage(s)
	names := phrase.Names{}
	if names.AddFrom(s); len(names) > 0 && w.Protocol().System == nil && w.Protocol().Recorded == nil { // their IDs are sent as their names
		for _, c := range s.Cards {
			if name := names[string(c.End)]; name != "" {
				f.Names.Add(string(c.End), name)
			}
		}
	}
}
