package cassandra

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/kit/hashring"
	"quorumlab/protocols/kit/sstable"
)

// A ringScene draws the clients, the token ring, and the replicas and hints of the latest statement's row.
type ringScene struct {
	*keystage.Stage
	params Params
	ring   *engine.Group
	key    string // of the latest statement

	coordinator engine.NodeID // of the latest statement, or 0
	viewer      *node         // whose view of the ring is drawn: the coordinator if possible; nil if no node has joined
}

func drawStage(scene *engine.Scene) {
	s := ringScene{Stage: keystage.New(scene, describe), params: scene.Params.(Params)}
	s.ring = s.Ring("Token ring", "replication factor "+strconv.Itoa(s.params.ReplicationFactor))
	latest := s.Latest(0)
	s.key = latest.Key
	for id, c := range engine.Each[*client](&s.Global) {
		to := c.currentCoordinator()
		if id == latest.Op.Client {
			s.coordinator = to
		}
		s.client(id, to)
	}
	for id, n := range engine.Each[*node](&s.Global) {
		if n.self() != nil && (s.viewer == nil || s.Member(s.viewer.ID).Down || id == s.coordinator && !s.Member(id).Down) {
			s.viewer = n
		}
	}
	s.MarkKeys(s.ring, hashring.Murmur3)
	if s.viewer != nil && s.key != "" {
		s.ring.Replicas = slices.DeleteFunc(s.viewer.replicas(s.viewer.ring, s.key), func(id engine.NodeID) bool { return s.Member(id).ID == 0 })
	}
	var backlogs []keystage.Backlog
	for id, n := range engine.Each[*node](&s.Global) {
		s.node(n)
		for _, q := range n.hints {
			if count := len(q.Hints); count > 0 {
				backlogs = append(backlogs, keystage.Backlog{Holder: id, For: q.For, Count: count, Sample: rowText(q.Hints[count-1].Cells)})
			}
		}
	}
	s.replicas(backlogs)
	s.Hints("Hints", backlogs)
	s.ReplicaLegend("token range")
	s.Thumbnail = []engine.End{s.ring.End()}
}

func describe(op engine.Op) (r keystage.Request) {
	switch in := op.In.(type) {
	case Insert:
		r = keystage.Request{Verb: "INSERT", Key: in.Key, Value: cellText(in.column(), in.Value)}
	case Select:
		r = keystage.Request{Verb: "SELECT", Key: in.Key}
	case Delete:
		r = keystage.Request{Verb: "DELETE", Key: in.Key}
	}
	switch out := op.Out.(type) {
	case Rows:
		r.Value = out.Text()
	case Unavailable:
		r.Failure = "unavailable"
	case ReadTimeout:
		r.Failure = "timeout"
	}
	return r
}

// currentCoordinator returns the node that has the client's statement, or that will get its next one.
func (c *client) currentCoordinator() engine.NodeID {
	switch {
	case len(c.Of('n')) == 0:
		return 0
	case c.open:
		return c.coordinator(c.try)
	}
	return c.coordinator(1)
}

func (s *ringScene) client(id, coordinator engine.NodeID) {
	level := ""
	switch in := s.params.withConsistency(s.Latest(id).Op.In).(type) {
	case Insert:
		level = cmp.Or(in.Consistency, quorum)
	case Select:
		level = cmp.Or(in.Consistency, quorum)
	case Delete:
		level = cmp.Or(in.Consistency, quorum)
	}
	c := s.Client(id)
	c.Fact("level", "%", level)
	if s.Member(coordinator).ID != 0 {
		s.Link(c.End, engine.At(coordinator), engine.DataLink, "")
	}
	s.Link(c.End, s.ring.End(), engine.DataLink, "").State = engine.QuietLink
}

func (s *ringScene) node(n *node) {
	c := s.Card(n.ID, "Node", engine.DatabaseIcon, keystage.RingTier).In(s.ring)
	var ring hashring.Ring
	if s.viewer != nil {
		ring = s.viewer.ring
	}
	keystage.Own(c, n.ID, ring)
	c.Fact("memtable", "%", plural(len(n.store.Memtable), "cell"))
	c.Fact("SSTables", "%", len(n.store.Tables))
	switch status := s.Member(n.ID).Status.Name; {
	case s.viewer != nil && !s.viewer.alive(n.ID) && (s.Member(n.ID).Down || !s.viewerAlone()) && status != "starting" && status != "failed to start":
		c.Status(engine.Dashed, "down, says %", s.viewer.ID)
	case s.Member(n.ID).Down && status != "failed to start":
		c.Status(engine.Circle, "")
	case status != "up" && status != "coordinating":
		c.NodeStatus()
	case n.ID == s.coordinator:
		c.Activity(engine.Hexagon, "coordinator")
	default:
		c.Status(engine.Circle, "")
	}
}

// viewerAlone reports whether the viewer has marked several running nodes down and none up, which says more about it than about them.
func (s *ringScene) viewerAlone() bool {
	others := s.Select(func(m engine.Member) bool {
		return m.Role == s.Member(s.viewer.ID).Role && m.ID != s.viewer.ID && !m.Down
	})
	return len(others) > 1 && !slices.ContainsFunc(others, s.viewer.alive)
}

// replicas compares each replica's copy of the selected row with the newest cells in the cluster, and links the coordinator to them.
func (s *ringScene) replicas(backlogs []keystage.Backlog) {
	table := s.Replicas(s.ring).Table(s.replicaCount(),
		engine.Column{Name: "node", Chars: 4}, engine.Column{Name: "value", Chars: 12}, engine.Column{Name: "timestamp", Chars: 10}, engine.Column{Chars: 6})
	table.Text = "no statements yet"
	var newest []sstable.Cell
	for _, n := range engine.Each[*node](&s.Global) {
		newest = merge(newest, n.row(s.key))
	}
	for _, id := range s.ring.Replicas {
		n, ok := engine.Find[*node](&s.Global, id)
		if !ok {
			continue
		}
		row := n.row(s.key)
		s.Replica(table, id, valuesText(row), len(missing(newest, row)) > 0, s.timestampText(row))
		hinted := slices.ContainsFunc(backlogs, func(b keystage.Backlog) bool { return b.Holder == s.coordinator && b.For == id })
		if s.viewer.ID == s.coordinator && id != s.coordinator && !hinted && s.viewer.alive(id) {
			s.Link(engine.At(s.coordinator), engine.At(id), engine.DataLink, "")
		}
	}
}

// replicaCount returns the number of replicas of a row in all datacenters.
func (s *ringScene) replicaCount() (count int) {
	nodes := map[string]int{} // by region
	for _, n := range engine.Each[*node](&s.Global) {
		if nodes[n.Region]++; nodes[n.Region] <= s.params.ReplicationFactor {
			count++
		}
	}
	return max(count, 1)
}

// valuesText lists the values of a row, without its key.
func valuesText(row []sstable.Cell) string {
	var values []string
	for _, c := range live(row) {
		values = append(values, c.Value)
	}
	if len(values) == 0 && len(row) > 0 {
		return "tombstone"
	}
	return strings.Join(values, ", ")
}

// timestampText returns the latest timestamp in a row, in seconds unless timestamps are chosen.
func (s *ringScene) timestampText(row []sstable.Cell) string {
	if len(row) == 0 {
		return ""
	}
	stamp := row[0].Stamp
	for _, c := range row {
		stamp = max(stamp, c.Stamp)
	}
	if s.params.Stamps == chosen {
		return strconv.FormatInt(stamp, 10)
	}
	ms := stamp / int64(engine.Millisecond)
	return strconv.FormatInt(ms/1000, 10) + "." + strconv.FormatInt(1000+ms%1000, 10)[1:] + " s"
}
