package espresso

import (
	"cmp"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/keystage"
)

// The most partitions that a card shows.
const (
	maxNodeLogs  = 3
	maxRelayLogs = 4
	maxHelixRows = 6
)

// A clusterScene draws the write path from left to right: clients, the router, the storage nodes' timelines, and the relay.
type clusterScene struct {
	*keystage.Stage
	params Params
}

func stage(scene *engine.Scene) {
	s := clusterScene{keystage.New(scene, describe), scene.Params.(Params)}
	nodes := s.Group("Storage nodes")
	for _, id := range s.OfRole("client") {
		s.Client(id)
	}
	for id := range engine.Each[*router](&s.Global) {
		c := s.Card(id, "Router", engine.ProxyIcon, 1)
		for _, client := range s.OfRole("client") {
			s.Link(engine.At(client), c.End, engine.DataLink, "")
		}
		s.Link(c.End, nodes.End(), engine.DataLink, "")
	}
	for _, n := range engine.Each[*storage](&s.Global) {
		s.storage(n).In(nodes)
	}
	for _, r := range engine.Each[*relay](&s.Global) {
		s.relay(r)
	}
	for _, h := range engine.Each[*helix](&s.Global) {
		s.helix(h)
		s.Link(engine.At(h.ID), nodes.End(), engine.ControlLink, "")
		for _, id := range s.OfRole("router") {
			s.Link(engine.At(h.ID), engine.At(id), engine.ControlLink, "").State = engine.QuietLink
		}
	}
	s.Thumbnail = []engine.End{nodes.End()}
	s.Legend(engine.Sample(engine.Double), "master").Ink = 1
	s.Legend(engine.Sample(engine.Circle), "slave")
	s.Legend(engine.Sample(engine.Committed), "at the relay; color is the generation").Ink = 1
	s.Legend(engine.Sample(engine.Unmarked), "only on the master").Ink = 1
	s.Legend(engine.Sample(engine.Lost), "lost")
}

func describe(op engine.Op) (r keystage.Request) {
	switch in := op.In.(type) {
	case Put:
		r = keystage.Request{Verb: "put", Key: in.Key, Value: in.Value}
	case Get:
		r = keystage.Request{Verb: "get", Key: in.Key}
	}
	if out, ok := op.Out.(Value); ok {
		r.Value = cmp.Or(out.Value, "no value")
	}
	return r
}

// logName names the log of the partition with index i.
func logName(i int) string { return "P" + strconv.Itoa(i+1) }

// changeLog adds room for height timelines to a card.
func changeLog(c *engine.Card, height int) *engine.Widget {
	log := c.Log(max(1, height), "change")
	log.Chars = 5
	return log
}

// timeline adds the changes of the partition with index i. The first committed of them are at the relay.
func (s *clusterScene) timeline(log *engine.Widget, i int, t timeline, committed int) *engine.Line {
	line := log.Entries(logName(i), 1, len(t)+1, func(at int) engine.Cell {
		change := &t[at-1]
		c := engine.Cell{Text: change.text(), Epoch: int64(change.SCN.Generation)}
		if s.IsLost(change.Key, change.Value) {
			c.Mark = engine.Lost
		} else if at <= committed {
			c.Mark = engine.Committed
		}
		return c
	})
	if len(t) > 0 {
		line.Note = "SCN " + t.last().String()
	}
	return line
}

func (s *clusterScene) storage(n *storage) *engine.Card {
	c := s.Card(n.ID, "Storage node", engine.DatabaseIcon, 2).Status("", "")
	var hosted []int
	for i := range n.replicas {
		if n.replicas[i].State != "" {
			hosted = append(hosted, i)
		}
	}
	log := changeLog(c, min(len(hosted), maxNodeLogs))
	for _, i := range hosted {
		r := &n.replicas[i]
		line := s.timeline(log, i, r.log, s.atRelay(i, r.log))
		switch {
		case r.State == Offline || s.Member(n.ID).Down:
			line.Role, line.Shape = "offline", engine.Dashed
		case r.nextGeneration > 0:
			line.Role, line.Shape = "draining", engine.Diamond
		case r.State == Master:
			line.Role, line.Shape, line.Epoch = "master", engine.Double, int64(r.Generation)
			line.Gone = s.gone(i, r.log)
		default:
			line.Role, line.Shape = "slave", engine.Circle
		}
	}
	for _, h := range engine.Each[*helix](&s.Global) {
		if slices.ContainsFunc(h.Sessions, func(e session) bool { return e.Node == n.ID && !e.Up }) {
			c.Status(engine.Dashed, "session expired")
		}
	}
	return c
}

// atRelay counts the changes of a replica's timeline that the relay has too.
func (s *clusterScene) atRelay(i int, t timeline) (count int) {
	for _, r := range engine.Each[*relay](&s.Global) {
		count = min(len(t), len(r.timelines[i]))
		for count > 0 && t.at(count) != r.timelines[i].at(count) {
			count--
		}
	}
	return count
}

// gone returns the lost changes that a former master still has and the current master's timeline lacks.
func (s *clusterScene) gone(i int, master timeline) (cells []engine.Cell) {
	if len(s.Lost) == 0 {
		return nil
	}
	for _, n := range engine.Each[*storage](&s.Global) {
		t := n.replicas[i].log
		for at := s.atRelay(i, t); at < len(t); at++ {
			if c := &t[at]; (at >= len(master) || master[at].SCN != c.SCN) && s.IsLost(c.Key, c.Value) {
				cells = append(cells, engine.Cell{Text: c.text(), Mark: engine.Lost, At: at + 1})
			}
		}
	}
	return cells
}

// relay draws the relay. Its link to a storage node points at it if that node is the master of any partition.
func (s *clusterScene) relay(r *relay) {
	c := s.Card(r.ID, "Databus relay", engine.QueueIcon, 3)
	log := changeLog(c, min(s.params.Partitions, maxRelayLogs))
	for i, t := range r.timelines {
		s.timeline(log, i, t, len(t))
	}
	for id, n := range engine.Each[*storage](&s.Global) {
		if n.any(func(r *replica) bool { return r.State == Master }) {
			s.Link(engine.At(id), c.End, engine.DataLink, "")
		} else {
			s.Link(c.End, engine.At(id), engine.DataLink, "")
		}
	}
}

func (s *clusterScene) helix(h *helix) {
	table := s.Card(h.ID, "Helix", engine.ControllerIcon, 3).Table(min(s.params.Partitions, maxHelixRows),
		engine.Column{Chars: 3}, engine.Column{Name: "master", Chars: 6}, engine.Column{Name: "generation", Chars: 3})
	for i, p := range h.Partitions {
		row := table.Row(logName(i), p.Master.String(), strconv.Itoa(p.Generation))
		row.Cells[2].Mark, row.Cells[2].Epoch = engine.Committed, int64(p.Generation)
		if p.Master == 0 {
			row.Cells[1].Text, row.Cells[1].Mark = "none", engine.Undone
		}
	}
}
