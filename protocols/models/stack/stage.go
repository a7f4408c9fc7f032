package stack

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/serving"
	"quorumlab/protocols/kit/lives"
)

const (
	queueCells  = 5 // how many orders the queue shows
	maxAppCards = 4 // more app servers are tiles
)

// A shopScene draws the tiers that the shop has, from the shoppers to the database.
type shopScene struct {
	*engine.Scene
	params    Params
	confirmed books
	tier      int
}

func stage(scene *engine.Scene) {
	s := shopScene{Scene: scene, params: scene.Params.(Params)}
	var front []*engine.Card
	for id, v := range engine.Each[*visitors](&s.Global) {
		s.confirmed = v.confirmed
		front = append(front, s.shoppers(id))
	}
	from := serving.Pool(scene, "Shoppers", front)
	if cards := tierOf(&s, s.balancer); cards != nil {
		to := serving.Pool(scene, "Load balancers", cards)
		s.Link(from, to, engine.BulkLink, "")
		from = to
	}
	servers := serving.Pool(scene, "App servers", tierOf(&s, s.app))
	if len(s.OfRole("app")) > maxAppCards {
		s.Group("App servers").Tiles = true
	}
	s.Link(from, servers, engine.BulkLink, "")

	cached, queued := len(s.OfRole("cache")) > 0, len(s.OfRole("queue")) > 0
	if cached || queued {
		s.tier++
	}
	for _, k := range engine.Each[*cache](&s.Global) {
		s.Link(servers, s.cache(k).End, engine.BulkLink, "reads")
	}
	for _, q := range engine.Each[*queue](&s.Global) {
		s.Link(servers, s.queue(q).End, engine.DataLink, "orders")
	}
	if cards := tierOf(&s, s.store); cards != nil {
		s.linkDatabase(servers, serving.Pool(scene, "Database", cards), cached, queued)
	}
	if cached {
		s.Legend(engine.Sample(engine.Committed), "up to date")
		s.Legend(engine.Sample(engine.Doubtful), "stale")
	}
	s.Legend(engine.Sample(engine.IdleLink), "occasional")
	s.Legend(engine.Sample(engine.FailingLink), "failing")
}

// tierOf draws the nodes of one type in the next tier, if there are any.
func tierOf[T engine.Node](s *shopScene, draw func(T) *engine.Card) (cards []*engine.Card) {
	for _, n := range engine.Each[T](&s.Global) {
		if cards == nil {
			s.tier++
		}
		cards = append(cards, draw(n))
	}
	return cards
}

func (s *shopScene) shoppers(id engine.NodeID) *engine.Card {
	c := s.Card(id, "Shoppers", engine.UsersIcon, s.tier).Named()
	c.Fact("orders", "%", s.confirmed.count())
	serving.Failures(c, "failed", s.History.Totals(id).Failed)
	if cell := c.Fact("lost", "%", len(s.Lost)); len(s.Lost) > 0 {
		cell.Mark = engine.Lost
	}
	return c
}

func (s *shopScene) balancer(b *balancer) *engine.Card {
	c, all := s.Card(b.ID, "Balancer", engine.ProxyIcon, s.tier), len(b.Of(apps))
	up := c.Meter("apps up", all-len(b.unavailable), all)
	if up.Slots = true; len(b.unavailable) > 0 {
		up.Mark = engine.Doubtful
	}
	return c
}

func (s *shopScene) app(a *app) *engine.Card {
	load := serving.Load{Busy: a.station.Busy(), Workers: s.params.AppWorkers, Queued: len(a.station.Queue()), Limit: s.params.Backlog}
	if s.Member(a.ID).Down {
		load.Busy, load.Queued = 0, 0
	}
	c := load.Show(s.Card(a.ID, "App", engine.ServerIcon, s.tier))
	for id, b := range engine.Each[*balancer](&s.Global) {
		c.Excluded = c.Excluded || !s.Member(id).Down && b.unavailableIndex(a.ID) >= 0
	}
	if serving.Healthy(c, s.Member(a.ID)); c.Excluded {
		c.Status(engine.Dashed, "skipped")
	}
	serving.Usage(c, "busy", load.Busy, load.Workers).Slots = false
	if len(a.Of(stores)) == 0 {
		c.Fact("orders on disk", "%", a.own.count())
	}
	return c
}

// cache shows the number sold on each cached page. A page is stale if more orders have been confirmed.
func (s *shopScene) cache(k *cache) *engine.Card {
	c := s.Card(k.ID, "Cache", engine.CacheIcon, s.tier)
	var columns []engine.Column
	for _, item := range products() {
		columns = append(columns, engine.Column{Name: item, Chars: 5})
	}
	row, stale := c.Table(1, columns...).Row(), 0
	for _, item := range products() {
		switch sold, has := k.pages[item]; {
		case !has:
			row.Cell("–")
		case sold < s.confirmed.sold(item):
			row.Cell(engine.Sprint("%", sold)).Mark = engine.Doubtful
			stale++
		default:
			row.Cell(engine.Sprint("%", sold)).Mark = engine.Committed
		}
	}
	if stale > 0 {
		return c.Status(engine.Diamond, "%", say.Count(stale, "stale page", "stale pages"))
	}
	return c.Activity("", "caches units sold per page")
}

func (s *shopScene) queue(q *queue) *engine.Card {
	c := s.Card(q.ID, "Order queue", engine.QueueIcon, s.tier)
	line := c.Queue(queueCells)
	c.Widgets[0].Chars = len("ch100") // an order is named after its product, so two letters keep it apart from a node ID
	for _, w := range q.orders[:min(len(q.orders), queueCells)] {
		line.Cell(engine.Sprint("%%", w.Item[:2], lives.Count(w.Order))).Mark = engine.Committed
	}
	if line.Length = len(q.orders); line.Length > 0 {
		line.Cursors = []engine.Cursor{{Name: engine.Sprint("% waiting", line.Length), At: line.Length}}
	}
	return c
}

// primary returns the store that leads the latest epoch, even if it is down, or nil.
func primary(g *engine.Global) (leader *store) {
	for _, d := range engine.Each[*store](g) {
		if d.leading() && (leader == nil || d.Epoch > leader.Epoch) {
			leader = d
		}
	}
	return leader
}

func (s *shopScene) store(d *store) *engine.Card {
	load := serving.Load{Busy: d.station.Busy(), Workers: s.params.StoreWorkers, Queued: len(d.station.Queue()), Limit: s.params.Backlog}
	c := load.Show(s.Card(d.ID, "Database", engine.DatabaseIcon, s.tier))
	leader, behind := primary(&s.Global), 0
	if leader != nil {
		behind = d.Books.countMissing(leader.Books)
	}
	switch {
	case c.StatusText != "":
	case d == leader && len(d.waiting) > 0:
		c.Activity(engine.Double, "awaits a replica")
	case d == leader:
		c.Activity(engine.Double, "primary")
	case d.leading():
		c.Status(engine.Diamond, "former primary")
	case behind > 0:
		c.Activity(engine.Circle, "replica, % behind", behind)
	default:
		c.Activity(engine.Circle, "replica")
	}
	if cell := c.Fact("orders", "%", d.Books.count()); behind > 0 {
		cell.Mark = engine.Doubtful
	}
	return c
}

// linkDatabase links the apps and the queue to the stores, and the primary to its replicas.
func (s *shopScene) linkDatabase(servers, database engine.End, cached, queued bool) {
	leader := primary(&s.Global)
	writable := leader != nil && !serving.Unresponsive(s.Scene, leader.ID)
	replicas := s.OfRole("store")
	readable := slices.ContainsFunc(replicas, func(id engine.NodeID) bool { return !serving.Unresponsive(s.Scene, id) })
	switch direct := s.Link(servers, database, engine.DataLink, ""); {
	case cached && queued:
		direct.State, direct.Label = engine.IdleLink, "on a cache miss"
	case !queued && !writable && readable:
		direct.Label = "reads only"
	case !queued && !writable:
		direct.State = engine.FailingLink
	case !cached:
		direct.Kind = engine.BulkLink
	}
	for id, q := range engine.Each[*queue](&s.Global) {
		if link := s.Link(engine.At(id), database, engine.DataLink, ""); len(q.orders) > 0 && !writable {
			link.State = engine.FailingLink
		}
	}
	if len(replicas) == 1 {
		return
	}
	for _, id := range replicas {
		if leader != nil && id != leader.ID {
			s.Link(engine.At(leader.ID), engine.At(id), engine.DataLink, s.params.Copies)
		}
	}
	s.Link(database, database, engine.PeerLink, "").State = engine.QuietLink
}
