package sharding

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/keystage"
	"quorumlab/protocols/kit/hashring"
)

const (
	maxShardCards = 4  // more shards are drawn as tiles, with a table of their load
	keysPerCard   = 3  // keys that a shard's card shows
	hotAfter      = 10 // requests in all, before a shard can count as hot
	hotWindow     = 64 // recent requests that decide whether a shard is still hot after a migration
)

// A shardScene draws the clients, the router with its shard map, and the shards: on a ring with by=ring, and otherwise side by side.
type shardScene struct {
	*keystage.Stage
	params Params
	router *router // nil if it has been removed
	target *Map    // the map that is being migrated to, or else the current one
	shards []*shard

	keys, served, moved int // totals; moved counts the keys that migrated for the target map
}

func stage(scene *engine.Scene) {
	s := shardScene{Stage: keystage.New(scene, describe), params: scene.Params.(Params), target: &Map{}}
	for _, r := range engine.Each[*router](&s.Global) {
		if s.router, s.target = r, &r.Now; r.Change != nil {
			s.target = &r.Change.Next
		}
	}
	for _, n := range engine.Each[*shard](&s.Global) {
		s.shards, s.keys, s.served = append(s.shards, n), s.keys+len(n.keys), s.served+n.served
		for i := range n.keys {
			if came := n.keys[i].Came; came > 0 && came == s.target.Version {
				s.moved++
			}
		}
	}
	group := s.shardGroup()
	s.clients(group)
	if s.router != nil {
		s.routerCard(group)
	}
	for _, n := range s.shards {
		s.shard(n).In(group)
	}
	if group.Ring {
		s.load(3)
	} else if group.Tiles {
		s.load(2)
	}
	s.Legend(engine.Sample(engine.Doubtful), "hot shard, or a key that is locked or in flight")
	if s.Thumbnail = []engine.End{group.End()}; group.Tiles {
		s.Thumbnail = []engine.End{engine.AtName("load")}
	}
}

func describe(op engine.Op) (r keystage.Request) {
	switch in := op.In.(type) {
	case Put:
		r = keystage.Request{Verb: "put", Key: in.Key, Value: in.Value}
	case Get:
		r = keystage.Request{Verb: "get", Key: in.Key}
	case Sum:
		r = keystage.Request{Verb: "sum " + in.Group}
	case Transfer:
		r = keystage.Request{Verb: "transfer", Value: strconv.Itoa(in.Amount)}
	}
	switch out := op.Out.(type) {
	case Value:
		r.Value = cmp.Or(out.Value, "no value")
	case Total:
		r.Value = strconv.Itoa(out.Sum)
	case TryAgain:
		r.Failure = "try again"
	}
	return r
}

func (s *shardScene) shardGroup() *engine.Group {
	if s.params.By != byRing {
		g := s.Group("Shards")
		g.Tiles = len(s.shards) > maxShardCards
		s.Link(g.End(), g.End(), engine.PeerLink, "").State = engine.QuietLink
		return g
	}
	g := s.Ring("Hash ring", say.Count(s.params.Points, "virtual node", "virtual nodes")+" per shard")
	s.MarkKeys(g, hashring.Murmur3)
	if key := s.Latest(0).Key; key != "" && s.router != nil && s.Member(s.router.owner(key)).ID != 0 {
		g.Replicas = []engine.NodeID{s.router.owner(key)}
	}
	s.Legend(engine.ArcSample, "hash range, in its shard's color").Ink = 1
	s.Legend(engine.ReplicasSample, "from the key to its shard")
	return g
}

// direct reports whether clients send single-key requests straight to the shards.
func (s *shardScene) direct() bool {
	return s.params.Via == viaClient && (s.params.By != byRing || s.params.Bound == 0)
}

func (s *shardScene) clients(shards *engine.Group) {
	for _, id := range s.OfRole("client") {
		c := s.Client(id)
		if s.direct() {
			s.Link(c.End, shards.End(), engine.DataLink, "")
		}
		if s.router == nil {
			continue
		}
		if link := s.Link(c.End, engine.At(s.router.ID), engine.DataLink, ""); s.direct() {
			link.State = engine.QuietLink
		}
	}
}

func (s *shardScene) routerCard(shards *engine.Group) {
	c := s.Card(s.router.ID, "Router", engine.ProxyIcon, 1).Status("", "map version %", s.router.Now.Version)
	if change := s.router.Change; change != nil {
		c.Activity(engine.Diamond, "resharding")
		if w := change.Ways[0]; s.Member(w.From).ID != 0 && s.Member(w.To).ID != 0 {
			s.Link(engine.At(w.From), engine.At(w.To), engine.BulkLink, "")
		}
	}
	if s.direct() {
		s.Link(c.End, shards.End(), engine.ControlLink, "")
	} else {
		s.Link(c.End, shards.End(), engine.DataLink, "")
	}
	c.Facts().Chars = 12
	c.Fact("by", "%", s.scheme())
	c.Fact("keys moved", "% of %", s.moved, s.keys)
	if len(s.target.Parts) == 0 || shards.Tiles {
		return
	}
	table := c.Table(max(1, len(s.shards)), engine.Column{Name: "shard", Chars: 7}, engine.Column{Name: "owns", Chars: 16})
	for _, n := range s.shards {
		keystage.NodeRow(table, n.ID, s.router.Now.owned(n.ID))
	}
}

func (s *shardScene) scheme() string {
	switch s.params.By {
	case byRange:
		return "key range"
	case bySlots:
		return "hash slot"
	case byMod:
		return "hash mod " + strconv.Itoa(len(s.target.Shards))
	case byJump:
		return "jump hash"
	}
	return "hash ring"
}

// owned lists a shard's ranges or slots.
func (m *Map) owned(id engine.NodeID) string {
	var row engine.Row
	m.show(&row, id)
	var parts []string
	for _, c := range row.Cells {
		if c.Text != "" {
			parts = append(parts, c.Text)
		}
	}
	return cmp.Or(strings.Join(parts, ", "), "nothing")
}

func (s *shardScene) shard(n *shard) *engine.Card {
	c := s.Card(n.ID, "Shard", engine.DatabaseIcon, 2).Status(engine.Circle, "%", say.Count(len(n.keys), "key", "keys"))
	if status := s.Member(n.ID).Status.Name; status == "importing" || status == "migrating" {
		c.NodeStatus()
	} else if _, mark := s.share(n); mark == engine.Doubtful {
		c.Activity(engine.Diamond, "hot")
	}
	if c.Ink = keystage.Ink(n.ID); len(s.target.ring.places) <= maxRingPoints {
		keystage.Own(c, n.ID, s.target.ring.places)
	}
	c.Busy, c.Queued = n.station.Busy(), len(n.station.Queue())+len(n.blocked)
	blocks := c.Blocks(1, keysPerCard)
	blocks.Chars = 10
	line := blocks.Line("")
	if more := len(n.keys) - keysPerCard; more > 0 {
		line.Note = engine.Sprint("+% more", more)
	}
	for _, k := range s.shownKeys(n) {
		cell := line.Cell(strings.TrimSuffix(k.Key+"="+k.Value, "="))
		if cell.Mark, cell.Epoch = engine.Committed, int64(c.Ink); k.Lock.Tx > 0 || k.Key == n.inFlight {
			cell.Mark = engine.Doubtful
		}
	}
	meter := c.Meter("requests", n.served, max(1, s.served))
	meter.Text, meter.Mark = s.share(n)
	return c
}

// shownKeys returns the keys that a shard's card shows: its first ones, with the one in flight or else the latest requested among them.
func (s *shardScene) shownKeys(n *shard) []Entry {
	shown := slices.Clone(n.keys[:min(len(n.keys), keysPerCard)])
	if k, at := n.find(cmp.Or(n.inFlight, s.Latest(0).Key)); k.Key != "" && at >= len(shown) {
		shown[len(shown)-1] = k
	}
	return shown
}

// share returns a shard's percentage of the requests served, marked if it is at least twice the average.
func (s *shardScene) share(n *shard) (string, engine.Mark) {
	text := strconv.FormatInt(percent(int64(n.served), int64(s.served)), 10) + "%"
	if s.served >= hotAfter && s.isHot(n.served, s.served) && !s.relieved(n) {
		return text, engine.Doubtful
	}
	return text, engine.Unmarked
}

func (s *shardScene) isHot(requests, total int) bool { return requests*len(s.shards) >= 2*total }

// relieved reports whether keys have migrated, and those that a shard still has draw too few of the recent requests to
// make it hot.
func (s *shardScene) relieved(n *shard) bool {
	if s.moved == 0 {
		return false
	}
	own, total := 0, 0
	for op := range s.Recent(hotWindow) {
		key := describe(op).Key
		for _, holder := range s.shards {
			if k, _ := holder.find(key); k.Key == "" {
				continue
			}
			total++
			if holder == n {
				own++
			}
		}
	}
	return !s.isHot(own, total)
}

// load adds a table of each shard's keys, requests and any ranges or slots, for layouts in which the shards' cards are closed.
func (s *shardScene) load(tier int) {
	table := s.Inset("load", "Load", engine.EyeIcon, tier).Table(max(1, len(s.shards)),
		engine.Column{Name: "shard", Chars: 7}, engine.Column{Name: "keys", Chars: 4}, engine.Column{Name: "requests", Chars: 5})
	parts := len(s.target.Parts) > 0
	if parts {
		table.Columns = append(table.Columns, engine.Column{Name: "owns", Chars: 12})
	}
	for _, n := range s.shards {
		text, mark := s.share(n)
		row := keystage.NodeRow(table, n.ID, strconv.Itoa(len(n.keys)), text)
		if row.Cells[2].Mark = mark; parts {
			row.Cell(s.router.Now.owned(n.ID))
		}
	}
}
