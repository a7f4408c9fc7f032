package kafka

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// maxStripsPerBroker is the most partitions that a broker's card shows. Beyond it, leaders and out-of-sync replicas come first.
const maxStripsPerBroker = 4

// A topicScene draws the topic: producers and the controller on the left, the brokers' logs in the middle, and the consumer group on the
// right.
type topicScene struct {
	*engine.Scene
	params   Params
	metadata PartitionChangeRecord
	lost     map[int][]engine.Cell // by partition: acknowledged records that are lost, at their offsets
}

func stage(scene *engine.Scene) {
	s := topicScene{Scene: scene, params: scene.Params.(Params), lost: map[int][]engine.Cell{}}
	for _, k := range engine.Each[*controller](&s.Global) {
		s.metadata = k.metadata
	}
	s.placeLostRecords()
	topic := s.Group("Topic")
	topic.Note = say.Count(len(s.metadata.Partitions), "partition", "partitions")
	if len(s.metadata.Partitions) > 0 && len(s.OfRole("broker")) > 1 {
		topic.Note += ", replication factor " + strconv.Itoa(len(s.metadata.Partitions[0].Replicas))
	}
	for _, n := range engine.Each[*producer](&s.Global) {
		s.producer(n)
	}
	for id := range engine.Each[*controller](&s.Global) {
		s.controller(id)
		s.Link(engine.At(id), topic.End(), engine.ControlLink, "")
	}
	for _, n := range engine.Each[*broker](&s.Global) {
		s.broker(n).In(topic)
	}
	for _, n := range engine.Each[*consumer](&s.Global) {
		s.consumer(n).In(s.groupBox(n.groupIDOf(n.ID)))
	}
	s.replication()
	s.Legend(engine.Sample(engine.Committed), "committed").Ink = 1
	s.Legend(engine.Sample(engine.Unmarked), "above the high watermark").Ink = 1
	s.Legend(engine.Sample(engine.Lost), "lost")
	s.Legend(engine.BarSample, "high watermark (HW)")
	s.Legend(engine.Sample(engine.Committed), "next leader epoch").Ink = 2
	if len(s.OfRole("consumer")) > 0 {
		s.Legend(engine.CursorSample, "fetch position")
	}
	s.Thumbnail = []engine.End{engine.At(s.OfRole("broker")[0])}
}

// groupBox returns the box around a group's consumers. A named group has a shorter title, to leave room for its lag.
func (s *topicScene) groupBox(id groupID) *engine.Group {
	if id == "" {
		return s.Group("Consumer group")
	}
	box := s.Group(id.named("Group"))
	box.Note = engine.Sprint("lag %", Lag(s.Running, string(id)))
	return box
}

func stripName(partition int) string { return "P" + strconv.Itoa(partition) }

func strip(broker engine.NodeID, partition int) engine.End {
	return engine.At(broker).Row(stripName(partition))
}

func (s *topicScene) producer(n *producer) {
	c := s.Card(n.ID, "Producer", engine.ClientIcon, 0)
	c.Fact("acks", "%", s.params.Acks)
	c.Fact("in flight", "%", s.History.Totals(n.ID).Open)
	for i := range n.queues {
		if leader := n.queues[i].Leader.ID; leader != 0 {
			s.Link(c.End, strip(leader, i), engine.DataLink, "")
		}
	}
}

func (s *topicScene) controller(id engine.NodeID) {
	table := s.Card(id, "Controller", engine.ControllerIcon, 0).Table(min(len(s.metadata.Partitions), 6),
		engine.Column{Chars: 3}, engine.Column{Name: "leader", Chars: 5}, engine.Column{Name: "epoch", Chars: 3})
	for i, p := range s.metadata.Partitions {
		row := table.Row(stripName(i), p.Leader.name(), strconv.Itoa(p.Leader.LeaderEpoch))
		row.Cells[2].Mark, row.Cells[2].Epoch = engine.Committed, int64(p.Leader.LeaderEpoch)
		if p.Leader.ID == 0 {
			row.Cells[1].Mark = engine.Undone
		}
	}
}

func (s *topicScene) broker(n *broker) *engine.Card {
	c := s.Card(n.ID, "Broker", engine.DatabaseIcon, 1)
	hosted := s.hostedBy(n)
	log := logWidget(c, max(1, min(len(hosted), maxStripsPerBroker)))
	var leads []string
	for _, i := range hosted {
		r := &replica{Partition: s.metadata.Partitions[i]} // until the broker has the metadata
		if i < len(n.replicas) {
			r = &n.replicas[i]
		}
		if s.replica(log, n, i, r).Shape == engine.Double {
			leads = append(leads, stripName(i))
		}
	}
	if len(s.OfRole("broker")) == 1 && len(s.OfRole("consumer")) > 0 { // a lone broker is the group coordinator
		for _, id := range n.groupIDs() {
			label := "committed offsets"
			if id != "" {
				label = "offsets of " + string(id)
			}
			c.Fact(label, "%", s.committedOffsets(n, id, hosted))
		}
	}
	switch {
	case !slices.Contains(s.metadata.Live, n.ID) && len(leads) > 0 && !s.Member(n.ID).Down:
		return c.Status(engine.Diamond, "fenced, but still acts as leader")
	case !slices.Contains(s.metadata.Live, n.ID):
		return c.Status(engine.Dashed, "fenced")
	case s.Member(n.ID).Down:
		return c.Status(engine.Diamond, "not yet fenced")
	case !n.registered:
		return c.Status(engine.Diamond, "registering")
	case len(leads) > maxStripsPerBroker:
		return c.Status("", "leads % of %", len(leads), len(s.metadata.Partitions))
	case len(leads) > 0:
		return c.Status("", "leads %", strings.Join(leads, ", "))
	}
	return c.Status("", "")
}

// committedOffsets lists a group's committed offsets for the partitions that a broker's card shows: "P0 2, P3 1".
func (s *topicScene) committedOffsets(n *broker, id groupID, hosted []int) string {
	var offsets []string
	for _, i := range hosted[:min(len(hosted), maxStripsPerBroker)] {
		if offset := n.commits.committed(id, i); offset >= 0 {
			offsets = append(offsets, stripName(i)+" "+strconv.Itoa(offset))
		}
	}
	if len(offsets) == 0 {
		return "none"
	}
	return strings.Join(offsets, ", ")
}

// hostedBy returns the partitions that have a replica on a broker, in the order in which its card shows them.
func (s *topicScene) hostedBy(n *broker) []int {
	var all, notable, others []int
	for i, p := range s.metadata.Partitions {
		if !slices.Contains(p.Replicas, n.ID) {
			continue
		}
		if all = append(all, i); p.Leader.ID == n.ID || !slices.Contains(p.ISR, n.ID) {
			notable = append(notable, i)
		} else {
			others = append(others, i)
		}
	}
	if len(all) <= maxStripsPerBroker {
		return all
	}
	// Where the notable ones don't all fit, those with records displace the empty ones.
	for j := len(notable) - 1; j >= 0 && len(notable) > maxStripsPerBroker; j-- {
		if i := notable[j]; i >= len(n.replicas) || len(n.replicas[i].log) == 0 {
			notable, others = slices.Delete(notable, j, j+1), append(others, i)
		}
	}
	return append(notable, others...)
}

// placeLostRecords fills in s.lost. With acks=0 a producer learns no offset, so that comes from a broker that still has the record.
func (s *topicScene) placeLostRecords() {
	if len(s.Lost) == 0 {
		return
	}
	type record struct {
		partition int
		value     string
	}
	uncommitted := map[record]int{}
	for _, n := range engine.Each[*broker](&s.Global) {
		for i := range n.replicas {
			for r, at := &n.replicas[i], n.replicas[i].hw; at < len(r.log); at++ {
				uncommitted[record{i, r.log[at].Value}] = at
			}
		}
	}
	for _, h := range s.Lost {
		op := s.History.Op(h.Op)
		at, known := op.Out.(Sent)
		if known && at.Offset < 0 {
			at.Offset, known = uncommitted[record{at.Partition, op.In.(Send).Value}]
		}
		if known {
			s.lost[at.Partition] = append(s.lost[at.Partition], engine.Cell{Text: op.In.(Send).Value, Mark: engine.Lost, At: at.Offset})
		}
	}
}

// replica adds the log of partition i to a broker's card.
func (s *topicScene) replica(log *engine.Widget, n *broker, i int, r *replica) *engine.Line {
	line := r.draw(log, stripName(i), s.lost[i])
	current := &s.metadata.Partitions[i]
	switch {
	case r.Leader.ID == n.ID && (current.Leader.ID == n.ID || !s.Member(n.ID).Down):
		line.Role, line.Shape, line.Epoch, line.Note = "leader", engine.Double, int64(r.Leader.LeaderEpoch), "ISR "+joinIDs(r.ISR)
	case slices.Contains(current.ISR, n.ID):
		line.Role, line.Shape = "follower", engine.Circle
	default:
		line.Role, line.Shape = "not in ISR", engine.Dashed
	}
	if current.Leader.ID != n.ID {
		return line
	}
	for _, c := range s.lost[i] {
		if !r.hasRecord(c) {
			line.Gone = append(line.Gone, c)
		}
	}
	for id, g := range engine.Each[*consumer](&s.Global) {
		if claim := g.claim(i); claim != nil && claim.Position >= 0 {
			line.Cursors = append(line.Cursors, engine.Cursor{Name: id.String(), At: claim.Position})
		}
	}
	return line
}

func (s *topicScene) consumer(n *consumer) *engine.Card {
	c := s.Card(n.ID, "Consumer", engine.WorkerIcon, 2).NodeStatus()
	members := 0
	for _, id := range s.OfRole("consumer") {
		if n.groupIDOf(id) == n.groupIDOf(n.ID) {
			members++
		}
	}
	share := (len(s.metadata.Partitions)-1)/members + 2 // one spare line, for when a member leaves
	table := c.Table(min(share, len(s.metadata.Partitions), 6), engine.Column{Chars: 3}, engine.Column{Name: "position", Chars: 5}, engine.Column{Name: "lag", Chars: 4})
	for _, claim := range n.claims {
		if claim.Partition >= len(s.metadata.Partitions) {
			continue
		}
		position, lag := max(0, claim.Position), 0
		if leader, ok := engine.Find[*broker](&s.Global, s.metadata.Partitions[claim.Partition].Leader.ID); ok && claim.Partition < len(leader.replicas) {
			lag = max(0, leader.replicas[claim.Partition].hw-position)
		}
		if row := table.Row(stripName(claim.Partition), strconv.Itoa(position), strconv.Itoa(lag)); lag >= notableLag {
			row.Cells[2].Mark = engine.Doubtful
		}
		if claim.Partition < len(n.leaders) && n.leaders[claim.Partition].ID != 0 {
			s.Link(strip(n.leaders[claim.Partition].ID, claim.Partition), c.End, engine.DataLink, "")
		}
	}
	s.Link(c.End, engine.AtName("Topic"), engine.ControlLink, "").State = engine.QuietLink
	return c
}

// notableLag is the consumer lag, in records, from which it is highlighted.
const notableLag = 5

// replication links each pair of brokers of which one follows the other.
func (s *topicScene) replication() {
	brokers, label := s.OfRole("broker"), "replication"
	for i, a := range brokers {
		for _, b := range brokers[i+1:] {
			if slices.ContainsFunc(s.metadata.Partitions, func(p Partition) bool {
				return p.Leader.ID == a && slices.Contains(p.Replicas, b) || p.Leader.ID == b && slices.Contains(p.Replicas, a)
			}) {
				s.Link(engine.At(a), engine.At(b), engine.PeerLink, label)
			}
		}
	}
	for _, id := range s.OfRole("producer") {
		s.Link(engine.At(id), engine.AtName("Topic"), engine.ControlLink, "").State = engine.QuietLink
	}
	s.Link(engine.AtName("Topic"), engine.AtName("Topic"), engine.PeerLink, "").State = engine.QuietLink
}

// logWidget adds room for a broker's replicas.
func logWidget(c *engine.Card, height int) *engine.Widget {
	log := c.Log(height, "offset")
	log.Label, log.Panel = "HW", panelLog
	return log
}

// draw adds the replica's records to a log, for the stage and the panel.
func (r *replica) draw(log *engine.Widget, name string, lost []engine.Cell) *engine.Line {
	line := log.Entries(name, 0, len(r.log), func(at int) engine.Cell {
		c := engine.Cell{Text: r.log[at].Value, Epoch: int64(r.log[at].LeaderEpoch)}
		if slices.ContainsFunc(lost, func(l engine.Cell) bool { return l.At == at && r.hasRecord(l) }) {
			c.Mark = engine.Lost
		} else if at < r.hw {
			c.Mark = engine.Committed
		}
		return c
	})
	line.Bar = r.hw
	return line
}

// hasRecord reports whether the replica has a cell's record, at the cell's offset.
func (r *replica) hasRecord(c engine.Cell) bool {
	return c.At < len(r.log) && c.Text == r.log[c.At].Value
}
