package etcd

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/internal/discovery"
	"quorumlab/protocols/kit/fleet"
)

// maxKeyLines is the most keys that the store's card has room for.
const maxKeyLines = 6

const clusterGroup = "etcd cluster"

// stage draws the store with its revisions and the Raft members above the data path, which leads from the watching callers to the
// instances with their leases.
func stage(s *engine.Scene) {
	newest := newestServer(s)
	instances, cluster := s.Group(discovery.Instances), s.Group(clusterGroup)
	for _, i := range engine.Each[*instance](&s.Global) {
		instanceCard(s, i).In(instances)
	}
	instances.Columns, s.Group(discovery.Callers).Columns = 3, 2
	store := storeCard(s, newest)
	store.Control = true
	memberCards(s, newest, true)
	applicationCards(s, cluster)
	for _, n := range engine.Each[*caller](&s.Global) {
		c := discovery.Caller(s, n.ID, engine.EyeIcon, 0, n.List())
		if n.watching {
			c.Fact("watching", "%", n.server)
		} else {
			c.Fact("watching", "no").Mark = engine.Doubtful
		}
	}
	s.Link(instances.End(), cluster.End(), engine.ControlLink, "keepalive")
	s.Link(cluster.End(), engine.AtName(discovery.Callers), engine.ControlLink, "watch")
	s.Link(cluster.End(), cluster.End(), engine.PeerLink, "")
	discovery.Calls(s, instances, nil)
	s.Legend(engine.Sample(engine.Committed), "+ put, − delete")
	s.Legend(engine.CursorSample, "a watcher's next revision")
	s.Legend(engine.Sample(engine.Doubtful), "stale")
	s.Thumbnail = []engine.End{store.End}
}

// newestServer returns the server that has applied the most.
func newestServer(s *engine.Scene) *server {
	newest := &server{store: newStore()}
	for _, n := range engine.Each[*server](&s.Global) {
		if n.applied > newest.applied || n.applied == newest.applied && n.primary > newest.primary {
			newest = n
		}
	}
	return newest
}

func memberCards(s *engine.Scene, newest *server, control bool) *engine.Group {
	cluster := s.Group(clusterGroup)
	members := len(s.OfRole("server"))
	cluster.Note, cluster.Columns = engine.Sprint("Raft, quorum % of %", members/2+1, members), min(members, 3)
	for _, n := range engine.Each[*server](&s.Global) {
		c := s.Card(n.ID, "Member", engine.DatabaseIcon, 1).In(cluster).NodeStatus()
		c.Control = control
		if cell := c.Fact("revision", "%", n.revision); n.revision < newest.revision {
			cell.Mark = engine.Doubtful
		}
	}
	return cluster
}

// instanceCard shows how much of an instance's lease is left, on the instance's own clock.
func instanceCard(s *engine.Scene, i *instance) *engine.Card {
	c := s.Card(i.ID, "Instance", engine.ServerIcon, 1).NodeStatus()
	if i.lease == 0 || i.Ended() {
		c.Meter("lease", 0, 1).Text = "none"
		return c
	}
	ttl := int(i.ttl / engine.Millisecond)
	left := min(max(0, int(engine.Duration(i.until-s.Member(i.ID).Clock)/engine.Millisecond)), ttl)
	m := c.Meter("lease "+strconv.Itoa(i.lease), left, ttl)
	m.Text = engine.Sprint("TTL % s", (left+999)/1000)
	if 2*left < ttl { // it renews at two thirds
		m.Mark = engine.Doubtful
	}
	return c
}

// storeCard shows the keys and the revision history of n, which has applied the most.
func storeCard(s *engine.Scene, n *server) *engine.Card {
	c := s.Inset("store", "Key-value store", engine.DatabaseIcon, 1).Status("", "revision %", n.revision)
	keys := c.Table(max(1, min(len(s.OfRole("instance")), maxKeyLines)),
		engine.Column{Name: "key", Chars: len(fleet.Path) + 4}, engine.Column{Name: "value", Chars: 15}, engine.Column{Name: "lease", Chars: 5})
	keys.Text = "no keys"
	for _, k := range order.Keys(n.keys) {
		e := n.keys[k]
		if row := keys.Row(engine.Plain(k), engine.Plain(e.Value), strconv.Itoa(e.Lease)); n.expired[e.Lease] || isInstanceKey(k) && discovery.Gone(s, instanceOf(k)) {
			row.Cells[2].Mark = engine.Doubtful
		}
	}
	first := n.revision + 1
	if len(n.history) > 0 {
		first = n.history[0].Revision
	}
	log := c.Log(1, "revision")
	log.Chars, log.Label = 4, "head"
	events := log.Entries("events", first, n.revision+1, func(revision int) engine.Cell {
		e, sign := n.since(revision)[0], "+"
		if e.Deleted {
			sign = "−"
		}
		return engine.Cell{Text: sign + engine.Plain(strings.TrimPrefix(e.Key, fleet.Path+"/")), Mark: engine.Committed}
	})
	if n.compacted > 0 {
		events.Note = engine.Sprint("compacted at %", n.compacted)
	}
	for id, w := range engine.Each[*caller](&s.Global) {
		if at := slices.IndexFunc(events.Cursors, func(c engine.Cursor) bool { return c.At == w.next }); at >= 0 {
			events.Cursors[at].Name += " " + id.String()
		} else if w.next > 0 {
			events.Cursors = append(events.Cursors, engine.Cursor{Name: id.String(), At: w.next})
		}
	}
	return c
}
