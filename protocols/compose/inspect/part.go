package inspect

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A PartName is a part's name and its engine's title: "log", "Kafka".
type PartName struct{ Name, Kind string }

// Parts lists the parts that have a stage of their own. It returns nil for a protocol that is no system.
func Parts(system *engine.Protocol) (all []PartName) {
	if p := planOf(system); p != nil {
		for _, part := range p.Parts {
			if part.Protocol.Stage != nil {
				all = append(all, PartName{part.Name, part.Kind.Title})
			}
		}
	}
	return all
}

// Part draws a part after event k, on its engine's own stage. Cards and links refer to the system's machines, and a machine's pool of
// connections is drawn as one client.
func (j *Journal) Part(name string, k sim.EventID) (*engine.Scene, error) {
	part := j.plan.Part(name)
	if part == nil {
		var names []string
		for _, p := range j.plan.Parts {
			names = append(names, p.Name)
		}
		return nil, engine.Unknown("part", name, names)
	}
	if part.Protocol.Stage == nil {
		return nil, say.Errorf("%s has no stage of its own", part.Kind.Title)
	}
	if err := j.reach(k); err != nil {
		return nil, err
	}
	w, err := j.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	system := w.StageSnapshot(nil)
	own := snapshot(part, system, j.history(part, w.Count()))
	standIns := addStandIns(part, own)
	scene := engine.DrawScene(part.Protocol, own)
	redrawStandIns(scene, part, standIns, system.Running)
	renameEnds(scene, part)
	return scene, nil
}

// shownSeat returns the first seat with the same role on a seat's machine.
func shownSeat(seat *plan.Seat) *plan.Seat {
	seats := seat.Machine.Seats
	return seats[slices.IndexFunc(seats, func(s *plan.Seat) bool { return s.Part == seat.Part && s.Role == seat.Role })]
}

// snapshot returns the part's share of a system's snapshot.
func snapshot(part *plan.Part, system *engine.Snapshot, calls *callHistory) *engine.Snapshot {
	s := &engine.Snapshot{Global: engine.Global{Stepped: -1}, Running: &engine.Global{Stepped: -1}, Now: system.Now, Impaired: system.Impaired,
		Past: engine.NoPast{}, Links: partLinks{part, system.Links},
		Params: system.Params.(*plan.Settings).Params[part.Index], History: calls}
	for _, seat := range part.Seats {
		if shownSeat(seat) != seat {
			continue
		}
		at := seat.Machine.ID.Index() - 1
		node, m := machine.Guest(system.Nodes[at], seat), system.Members[at]
		m.ID, m.Role, m.Outside, m.Status, m.Epoch = seat.ID, seat.Role.Name, seat.Role.Outside, engine.Status{}, 0
		if node != nil {
			picture := engine.Look(node, true)
			if i := slices.IndexFunc(part.Protocol.Statuses, func(s engine.Status) bool { return s.Name == picture.Status }); i >= 0 {
				m.Status, m.Epoch = part.Protocol.Statuses[i], picture.Epoch
			}
		}
		disk := system.Running.Disk(at)
		if disk != nil {
			disk = seat.Guest.Disk(disk)
		}
		s.IDs, s.Nodes, s.Members = append(s.IDs, seat.ID), append(s.Nodes, node), append(s.Members, m)
		s.Running.Nodes, s.Running.Disks = append(s.Running.Nodes, machine.Guest(system.Running.Nodes[at], seat)), append(s.Running.Disks, disk)
	}
	s.Running.IDs = s.IDs
	s.Running.Network = func() []engine.Envelope { return partMessages(part, system.Running.InFlight()) }
	if lost := part.Protocol.Audit.Lost; lost != nil {
		s.Lost = lost(s.Running, calls.ops)
	}
	return s
}

// partMessages returns the messages between a part's machines, under the names of the nodes that are shown for them. One for a machine
// with nodes of several roles is listed for each.
func partMessages(part *plan.Part, all []engine.Envelope) (messages []engine.Envelope) {
	shown := map[engine.NodeID][]engine.NodeID{}
	for _, seat := range part.Seats {
		if shownSeat(seat) == seat {
			shown[seat.Machine.ID] = append(shown[seat.Machine.ID], seat.ID)
		}
	}
	for _, m := range all {
		for _, to := range shown[m.To] {
			if from := shown[m.From]; len(from) > 0 {
				messages = append(messages, engine.Envelope{From: from[0], To: to, Body: m.Body})
			}
		}
	}
	return messages
}

// renameEnds makes a scene refer to machines. If a machine has nodes of several roles, the cards of all but the first belong to no node.
func renameEnds(s *engine.Scene, part *plan.Part) {
	names := map[string]string{}
	for _, id := range part.Members { // those without a seat stay so
		names[id.String()] = string(engine.AtName(id.String()))
	}
	for _, seat := range part.Seats {
		first := seat.Machine.Seats[slices.IndexFunc(seat.Machine.Seats, func(s *plan.Seat) bool { return s.Part == part })]
		if names[seat.ID.String()] = seat.Machine.ID.String(); seat.Role != first.Role {
			names[seat.ID.String()] = string(engine.AtName(seat.Machine.Name + " " + seat.Role.Name))
		}
	}
	rename := func(end *engine.End) {
		node := string(*end)
		if i := strings.IndexAny(node, "/#"); i >= 0 {
			node = node[:i]
		}
		if name, ok := names[node]; ok {
			*end = engine.End(name) + (*end)[len(node):]
		}
	}
	for _, c := range s.Cards {
		rename(&c.End)
		for _, inner := range c.Parts {
			rename(&inner.End)
		}
	}
	for _, l := range s.Links {
		rename(&l.From)
		rename(&l.To)
	}
	for _, g := range s.Groups {
		for i := range g.Replicas {
			g.Replicas[i] = part.MachineID(g.Replicas[i])
		}
	}
	s.Consoles, s.Thumbnail = nil, nil // only handlers give commands to a part's clients
}

// partLinks are a system's links between the machines of a part's nodes.
type partLinks struct {
	part   *plan.Part
	system engine.Links
}

func (n partLinks) Passes(from, to engine.NodeID) bool {
	return n.system.Passes(n.machineOf(from), n.machineOf(to))
}

func (n partLinks) machineOf(id engine.NodeID) engine.NodeID {
	for _, seat := range n.part.Seats {
		if seat.ID == id {
			return seat.Machine.ID
		}
	}
	return 0
}
