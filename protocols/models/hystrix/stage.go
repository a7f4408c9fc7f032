package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/serving"
)

// maxWindowBars is the most bars that a rolling window is drawn with. Further buckets share a bar.
const maxWindowBars = 30

// stage draws each caller as a frame around its circuit breaker, thread pool and fallback, between the clients and the dependency.
func stage(s *engine.Scene) {
	var clients, shards []*engine.Card
	for _, id := range s.OfRole("visitors") {
		c, totals := s.Card(id, "Clients", engine.UsersIcon, 0), s.History.Totals(id)
		c.Fact("requests", "%", totals.Sent)
		c.Fact("waiting", "%", totals.Open)
		clients = append(clients, c)
	}
	for _, n := range engine.Each[*shard](&s.Global) {
		shards = append(shards, n.draw(s))
	}
	from, to := serving.Pool(s, "Clients", clients), serving.Pool(s, "Dependency", shards)
	if len(shards) > 1 {
		g := s.Group("Dependency")
		g.Note, g.Tiles = engine.Sprint("% shards", len(shards)), true
	}
	for _, c := range engine.Each[*caller](&s.Global) {
		c.draw(s, from, to)
	}
	serving.OutcomeLegend(s, "failed, timed out or rejected")
}

func (n *shard) draw(s *engine.Scene) *engine.Card {
	title := "Dependency"
	if len(s.OfRole("shard")) > 1 {
		title = "Shard"
	}
	c := s.Card(n.ID, title, engine.DatabaseIcon, 2)
	serving.Load{Busy: n.station.Busy(), Workers: n.Params.Workers, Queued: len(n.station.Queue()), Limit: n.Params.Queue}.Show(c)
	serving.Failing(c, n.fails)
	for _, from := range engine.Each[*caller](&s.Global) {
		for i := range from.breakers {
			c.Excluded = c.Excluded || len(from.breakers) > 1 && from.shards[i] == n.ID && from.breakers[i].state != closed
		}
	}
	if c.StatusText == "" && c.Excluded {
		c.Status(engine.Dashed, "open")
	} else if title != "Shard" {
		serving.Healthy(c, s.Member(n.ID))
	}
	return c
}

// draw adds the caller's frame and its links. If each shard has its own circuit and pool, it shows those of the worst one.
func (c *caller) draw(s *engine.Scene, clients, dependency engine.End) {
	b, threads := &breaker{}, pool{} // until the caller starts
	if len(c.breakers) > 0 {
		key := c.worstCircuit()
		b, threads = &c.breakers[key], c.pools[key]
	}
	frame := s.Card(c.ID, "Caller", engine.ServerIcon, 1)
	circuit := frame.Part("breaker", "Circuit breaker", engine.BreakerIcon, 0)
	b.draw(circuit, &c.Params)

	workers := frame.Part("pool", "Thread pool", engine.WorkerIcon, 1)
	serving.Usage(workers, "busy", threads.busy, c.Params.CoreSize)
	workers.Fact("timed out", "%", c.events[Timeout])
	workers.Fact("rejected", "%", c.events[ThreadPoolRejected])

	fallback := frame.Part("fallback", "Fallback", engine.CacheIcon, 1)
	fallback.Fact("served", "%", c.events[FallbackSuccess])
	serving.Failures(fallback, "failed", c.events[FallbackFailure]+c.events[FallbackRejection]+c.events[FallbackMissing])
	fallback.Fact("short-circuited", "%", c.events[ShortCircuited])

	s.Link(clients, circuit.End, engine.BulkLink, "")
	allowed, diverted := s.Link(circuit.End, workers.End, engine.BulkLink, ""), s.Link(circuit.End, fallback.End, engine.DataLink, "")
	calls := s.Link(workers.End, dependency, engine.BulkLink, "")
	switch b.state {
	case closed:
		if b.consecutive == 0 {
			diverted.State = engine.IdleLink
		}
	case open:
		allowed.Kind, allowed.State, allowed.Label, diverted.Kind = engine.DataLink, engine.BlockedLink, "open", engine.BulkLink
	case halfOpen:
		allowed.Kind, allowed.Label, diverted.Kind = engine.DataLink, "probe", engine.BulkLink
	}
	switch only, single := engine.Find[*shard](&s.Global, engine.ID('s', 1)); {
	case !single || dependency != engine.At(only.ID):
	case threads.busy > 0 && serving.Unresponsive(s, only.ID):
		calls.Kind, calls.State, calls.Label = engine.DataLink, engine.FailingLink, engine.Sprint("% hanging", threads.busy)
	case threads.busy == 0 && b.state == open:
		calls.Kind, calls.State = engine.DataLink, engine.IdleLink
	case only.fails > 0:
		calls.Kind, calls.State = engine.DataLink, engine.FailingLink
	}
	if c.Params.Fallback == fromDatabase {
		s.Link(fallback.End, dependency, engine.DataLink, "").State = diverted.State
	}
	if s.Thumbnail == nil {
		s.Thumbnail = []engine.End{circuit.End}
	}
}

// worstCircuit returns the key of the first circuit that is not closed, or else of the one with the most errors.
func (c *caller) worstCircuit() (key int) {
	for i := range c.breakers {
		if c.breakers[i].state != closed {
			return i
		}
		if c.breakers[i].health.Sum(failed) > c.breakers[key].health.Sum(failed) {
			key = i
		}
	}
	return key
}

// draw fills a card with the circuit's state machine, its rolling window, and the measure that opens it.
func (b *breaker) draw(c *engine.Card, p *Params) {
	bars, errors, calls := b.windowBars(p)
	switch {
	case b.state == open && b.sleepOver:
		c.Activity(engine.Octagon, "open%, probe is next", b.of)
	case b.state == open:
		c.Activity(engine.Octagon, "open%", b.of)
	case b.state == halfOpen:
		c.Activity(engine.Diamond, "probing%", b.of)
	case p.Rules == byHystrix && errors > 0 && calls < p.RequestVolumeThreshold:
		c.Activity(engine.Circle, "only % of % calls%", calls, p.RequestVolumeThreshold, b.of)
	default:
		c.Activity(engine.Circle, "closed%", b.of)
	}
	threshold := serving.Percent(p.ErrorThresholdPercentage, 100)
	trips := "errors ≥ " + threshold
	if p.Rules == byGobreaker {
		trips = engine.Sprint("% in a row", consecutiveMax+1)
	}
	c.States(int(b.state), []engine.State{{Name: "Closed", Shape: engine.Circle}, {Name: "Open", Shape: engine.Octagon}, {Name: "Half-open", Shape: engine.Diamond}},
		[]engine.Edge{
			{From: int(closed), To: int(open), Label: trips},
			{From: int(open), To: int(halfOpen), Label: engine.Sprint("after %", p.SleepWindow)},
			{From: int(halfOpen), To: int(open), Label: "fails"},
			{From: int(halfOpen), To: int(closed), Label: "probe succeeds"},
		})
	if p.Rules == byGobreaker {
		serving.Usage(c, "consecutive failures", min(b.consecutive, consecutiveMax+1), consecutiveMax+1)
		return
	}
	window := c.Bars("rolling window", bars)
	window.Text, window.Label = engine.Sprint("% of % failed", errors, calls), engine.Sprint("% ago", p.RollingWindow)
	rate := c.Meter("error rate", errors*100/max(1, calls), 100)
	rate.Text, rate.Limit, rate.Label = serving.Percent(errors, calls), p.ErrorThresholdPercentage, "threshold "+threshold
	if rate.Value >= rate.Limit {
		rate.Mark = engine.Undone
	}
}

// windowBars returns the completed buckets, which are those that count, and their totals.
func (b *breaker) windowBars(p *Params) (bars []engine.Bucket, errors, calls int) {
	bars = make([]engine.Bucket, min(p.buckets(), maxWindowBars))
	buckets := b.health.Buckets()
	for i := range len(buckets) - 1 {
		bar := &bars[i*len(bars)/(len(buckets)-1)]
		bar.Succeeded += buckets[i][succeeded]
		bar.Failed += buckets[i][failed]
		errors, calls = errors+buckets[i][failed], calls+buckets[i][failed]+buckets[i][succeeded]
	}
	return bars, errors, calls
}
