package replication

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/storecard"
)

// maxGone is the most lost writes that are drawn under the leader's log.
const maxGone = 24

// A write identifies a record by what both the log and the client's history know about it.
type write struct {
	client engine.NodeID
	put    Put
}

func (r *Record) write() write { return write{r.Write.Client, Put{r.Key, r.Value}} }

// stage draws the clients, the servers' logs one above the other, and the monitor.
func stage(s *engine.Scene) {
	servers := s.Group("Database")
	servers.Note = "mode: " + s.Params.(Params).Mode
	for id, n := range engine.Each[*client](&s.Global) {
		c := storecard.Client(s, id)
		storecard.Request(s, c, id, n.op, describe)
		to := n.leader.Leader
		if n.to != 0 {
			to = n.to
		}
		if s.Member(to).ID != 0 {
			s.Link(c.End, engine.At(to), engine.DataLink, "")
		}
		s.Link(c.End, servers.End(), engine.DataLink, "").State = engine.QuietLink
	}
	var newest *server
	for _, n := range engine.Each[*server](&s.Global) {
		if newest == nil || n.epoch().after(newest.epoch()) || n.epoch() == newest.epoch() && n.isLeader() {
			newest = n
		}
	}
	lost := map[write]bool{}
	for _, h := range s.Lost {
		if op := s.History.Op(h.Op); op.ID != 0 {
			lost[write{op.Client, op.In.(Put)}] = true
		}
	}
	for id, n := range engine.Each[*server](&s.Global) {
		n.draw(s, newest, lost).In(servers)
		if leader := n.epoch().Leader; leader != id && s.Member(leader).ID != 0 {
			s.Link(engine.At(leader), engine.At(id), engine.DataLink, "")
		}
	}
	s.Link(servers.End(), servers.End(), engine.PeerLink, "").State = engine.QuietLink
	for id, n := range engine.Each[*monitor](&s.Global) {
		c := s.Card(id, "Monitor", engine.EyeIcon, 2)
		c.Fact("leader", "%", n.leader.Leader)
		missed := c.Meter("missed checks", min(n.missed, n.Params.Misses), n.Params.Misses)
		if missed.Slots = true; n.missed > 0 {
			missed.Mark = engine.Doubtful
		}
		s.Link(c.End, servers.End(), engine.ControlLink, "")
	}
	s.Legend(engine.Sample(engine.Committed), "visible to reads; color is the epoch").Ink = 1
	s.Legend(engine.Sample(engine.Unmarked), "logged, not yet visible").Ink = 1
	s.Legend(engine.Sample(engine.Lost), "lost")
	s.Legend(engine.BarSample, "acknowledged up to here")
	for _, id := range s.OfRole("server") {
		if len(s.Thumbnail) < 2 {
			s.Thumbnail = append(s.Thumbnail, engine.At(id))
		}
	}
}

func describe(op engine.Op) (request, response string) {
	if v, ok := op.Out.(Value); ok {
		response = textOf(v.Value)
	}
	if p, ok := op.In.(Put); ok {
		return "put " + p.Key + "=" + p.Value, response
	}
	return "get " + op.In.(Get).Key, response
}

// draw adds the server's card. newest is the leader of the newest epoch, or else one of its followers.
func (n *server) draw(s *engine.Scene, newest *server, lost map[write]bool) *engine.Card {
	c, records := s.Card(n.ID, "Server", engine.DatabaseIcon, 1), n.log
	if storecard.Wiped(&s.Snapshot, n.ID) {
		records = nil
	}
	line := n.drawLog(c, records, lost).Lines[0]
	line.Note = engine.Sprint("epoch %", n.epoch().Number)
	if line.Bar = min(line.Bar, line.Length); !n.isLeader() {
		line.Bar = -1
	}
	if n == newest && len(lost) > 0 {
		line.Gone = n.gone(s)
	}
	switch lag := len(newest.log) - n.applied; {
	case n.acceptsWrites() && n != newest:
		return c.Activity(engine.Diamond, "stale leader")
	case n.acceptsWrites() && n.fellBack:
		return c.Activity(engine.Double, "leader, fell back to async")
	case n.status() == "deposed":
		return c.Status(engine.Dashed, "stepped down")
	case n.status() == "follower" || n.status() == "catching up":
		if lag > 0 && n.epoch() == newest.epoch() {
			return c.Activity(engine.Circle, "follower, % behind", lag)
		}
	}
	return c.NodeStatus()
}

// drawLog draws the server's records, for the stage and the panel.
func (n *server) drawLog(c *engine.Card, records []Record, lost map[write]bool) *engine.Widget {
	log := c.Log(1, "record")
	log.Label, log.Chars, log.Panel, log.PanelTail = "next ack", 7, panelLog, maxCells
	line := log.Entries("log", 1, len(records)+1, func(at int) engine.Cell {
		r := &records[at-1]
		cell := engine.Cell{Text: r.text(), Epoch: int64(n.history.epochAt(at - 1).Number)}
		if lost[r.write()] {
			cell.Mark = engine.Lost
		} else if at <= n.applied {
			cell.Mark = engine.Committed
		}
		return cell
	})
	line.Bar = n.committed + 1
	return log
}

// gone returns the lost writes. Each is placed at the first failover after its client's last surviving write.
func (n *server) gone(s *engine.Scene) (cells []engine.Cell) {
	kept := make(map[write]int, len(n.log))
	for i := range n.log {
		kept[n.log[i].write()] = i + 1
	}
	placed := map[int]int{} // by log length at the failover
	for _, h := range s.Lost[:min(len(s.Lost), maxGone)] {
		op, previous := s.History.Op(h.Op), 0
		put, ok := op.In.(Put)
		if !ok {
			continue
		}
		for id := op.ID - 1; id > 0 && previous == 0; id-- {
			earlier := s.History.Op(id)
			if p, ok := earlier.In.(Put); ok && earlier.Client == op.Client {
				previous = kept[write{op.Client, p}]
			}
		}
		if i := slices.IndexFunc(n.history[1:], func(b Beginning) bool { return b.After >= previous }); i >= 0 {
			previous = n.history[1+i].After
		}
		placed[previous]++
		cells = append(cells, engine.Cell{Text: Record{Key: put.Key, Value: put.Value}.text(), Mark: engine.Lost, At: previous + placed[previous]})
	}
	return cells
}
