package bridge

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

// linksOf returns the impaired links between nodes, then the cut and lossy ones between regions, whose latency is shown as distance.
func linksOf(w *sim.World) (links []schema.LinkFrame) {
	for _, l := range w.Links() {
		if !w.Usual(l) {
			links = append(links, schema.LinkFrame{From: l.From.String(), To: l.To.String(), State: string(l.State), Says: l.Says})
		}
	}
	rs := w.Regions()
	for _, l := range w.LinksOfRegions() {
		if l.State == sim.LinkCut || l.State == sim.LinkLossy {
			links = append(links, schema.LinkFrame{From: rs[l.From].Name, To: rs[l.To].Name, State: string(l.State), Says: l.Says})
		}
	}
	return links
}

// places returns each region's nodes and its round-trip times to the others.
func (s *session) places(w *sim.World, pictures []engine.Picture) []schema.RegionFrame {
	rs := w.Regions()
	if len(rs) == 0 {
		if slices.ContainsFunc(pictures, func(p engine.Picture) bool { return len(p.Places) > 0 }) {
			return []schema.RegionFrame{} // makes the page load the code that draws positions
		}
		return nil
	}
	if next := s.rec.Actions(); w.Now() == 0 { // apply the actions at time 0, so the map is complete in the first frame
		next = next[min(w.Actions(), len(next)):]
		n := 0
		for n < len(next) && next[n].At.At == 0 {
			n++
		}
		w = w.Mapped(next[:n])
	}
	links, regions := w.LinksOfRegions(), make([]schema.RegionFrame, len(rs))
	for i, r := range rs {
		regions[i] = schema.RegionFrame{Name: r.Name, Nodes: convert.IDs(r.Nodes), Trips: make([]engine.Duration, len(rs))}
		for _, l := range links {
			if l.From == i && l.To < len(rs) {
				regions[i].Trips[l.To] = l.Trip
			}
		}
	}
	return regions
}
