package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// inputsMax is how many inputs of one node are told: the last of them.
const inputsMax = 400

// Sights tells for each node whether it can tell two branches apart at a time. Of one node, its inputs are told as well.
func (s *session) Sights(r *schema.Request) (*schema.SightsResponse, error) {
	t, err := numberOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	if len(r.Args) < 3 || s.find(r.Args[1]) == nil || s.find(r.Args[2]) == nil {
		return nil, say.Errorf("sights: expected a time and the names of two branches")
	}
	var node engine.NodeID
	if len(r.Args) > 3 {
		node, _ = engine.ParseID(s.script.Cluster.Protocol.System.ResolveText(r.Args[3])) // an argument such as events=N is none
	}
	var recs [2]*sim.Recording
	var at [2]sim.EventID
	late := false
	for i, name := range r.Args[1:3] {
		b := s.find(name)
		if err := s.follow(b); err != nil {
			return nil, err
		}
		recs[i] = b.rec
		if s.mirror != nil || !s.pending() {
			late = !b.reach(engine.Time(t), s.budget) || late
		}
		at[i] = recs[i].CountAt(engine.Time(t))
	}
	out := &schema.SightsResponse{More: late || s.mirror == nil && s.pending()}
	for _, id := range recs[0].Head().Global().IDs {
		if err := sight(out, id, recs, at, id == node); err != nil {
			return nil, err
		}
	}
	return out, nil
}

// sight tells of one node whether it can tell the branches apart, and, with lists, what it was given in each.
func sight(out *schema.SightsResponse, id engine.NodeID, recs [2]*sim.Recording, at [2]sim.EventID, lists bool) error {
	var sights [2]sim.Sight
	for i, r := range recs {
		v, there, err := r.Sight(id, at[i])
		if err != nil || !there {
			return err
		}
		sights[i] = v
	}
	apart := sights[0].Apart(sights[1])
	node := schema.Sight{Node: id.String(), Same: apart < 0, Apart: apart,
		Counts: [2]int{len(sights[0].Inputs), len(sights[1].Inputs)}, Down: [2]bool{sights[0].Down, sights[1].Down}}
	if lists {
		node.Inputs = &[2][]schema.SightInput{inputs(recs[0], sights[0].Inputs), inputs(recs[1], sights[1].Inputs)}
	}
	out.Nodes = append(out.Nodes, node)
	return nil
}

func inputs(r *sim.Recording, all []sim.Seen) (list []schema.SightInput) {
	first := max(0, len(all)-inputsMax)
	for i, in := range all[first:] {
		list = append(list, schema.SightInput{I: first + i, Event: in.Event, T: r.Trace().Event(in.Event).At, Text: engine.Plain(r.InputText(in))})
	}
	return list
}
