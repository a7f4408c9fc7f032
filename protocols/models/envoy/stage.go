package envoy

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/serving"
)

const upstreamName = "Upstream cluster"

// maxTiles is the size above which an [engine.Group] is drawn as dots.
const maxTiles = 48

// stage draws the proxies between the clients and the upstream cluster, whose hosts are tiles with a pip for each request.
func stage(s *engine.Scene) {
	params := s.Params.(Params)
	var clients, proxies []*engine.Card
	for _, id := range s.OfRole("visitors") {
		clients = append(clients, serving.Clients(s, id))
	}
	hosts := len(s.OfRole("host"))
	verdicts := map[engine.NodeID]string{}
	missed := map[engine.NodeID]int{} // the most consecutive failed health checks that a proxy has counted
	label := ""
	for _, p := range engine.Each[*proxy](&s.Global) {
		proxies = append(proxies, p.draw(s, hosts))
		if s.Member(p.ID).Down {
			continue
		}
		for i := range p.members {
			missed[p.hosts[i]] = max(missed[p.hosts[i]], p.members[i].Missed)
			if verdict := p.members[i].verdict(); verdict != "" {
				verdicts[p.hosts[i]] = verdict
			}
		}
		if label = "to " + say.Count(p.rotation(), "host", "hosts"); p.panics {
			label = "to all hosts"
		}
	}
	if len(proxies) > 1 {
		label = ""
	}
	upstream := s.Group(upstreamName)
	upstream.Note = say.Count(hosts, "host", "hosts") + ", " + say.Count(params.Workers, "worker", "workers") + " each"
	upstream.Tiles = true
	for id, h := range engine.Each[*host](&s.Global) {
		c := h.draw(s, verdicts[id], hosts > maxTiles).In(upstream)
		looksFine := c.StatusText == "" && !serving.Unresponsive(s, id)
		if looksFine && missed[id] > 0 && params.Check != unchecked {
			c.Status(engine.Diamond, "% failed", say.Count(missed[id], "check", "checks"))
		}
	}
	front := serving.Pool(s, "Proxies", proxies)
	s.Link(serving.Pool(s, "Clients", clients), front, engine.BulkLink, "")
	s.Link(front, upstream.End(), engine.BulkLink, label)
	for id, d := range engine.Each[*database](&s.Global) {
		c := s.Card(id, "Database", engine.DatabaseIcon, 3).Activity(engine.Circle, "healthy")
		if d.slow > 0 {
			c.Activity(engine.Diamond, "%× slower", d.slow)
		}
		if link := s.Link(upstream.End(), c.End, engine.ControlLink, "checks"); params.Check != deep {
			link.State = engine.IdleLink
		}
	}
	s.Legend(engine.BusySample, "request being served")
	s.Legend(engine.QueuedSample, "request queued")
	s.Legend(engine.Sample(engine.Diamond), "slow")
	s.Legend(engine.Sample(engine.Octagon), "failing")
	s.Legend(engine.Sample(engine.Dashed), "out of rotation")
	s.Thumbnail = []engine.End{upstream.End()}
}

// verdict returns why the proxy has taken a host out of rotation, or "" if it has not.
func (m *hostState) verdict() string {
	switch {
	case m.Ejected:
		return "ejected"
	case m.Failing && !m.Known:
		return "new"
	case m.Failing:
		return "unhealthy"
	}
	return ""
}

// policy says how a proxy picks hosts. Least request with a single sample compares nothing.
func (p *Params) policy() string {
	switch {
	case p.LB != leastRequest || p.SelectionMethod == fullScan:
		return strings.ReplaceAll(p.LB, "-", " ")
	case p.ChoiceCount == 1:
		return random
	}
	return engine.Sprint("least busy of %", p.ChoiceCount)
}

func (p *proxy) draw(s *engine.Scene, hosts int) *engine.Card {
	c := s.Card(p.ID, "Proxy", engine.ProxyIcon, 1).Status("", "%", p.Params.policy())
	hosts = max(hosts, len(p.members))
	healthy := c.Meter("healthy hosts", p.rotation(), hosts)
	healthy.Limit, healthy.Label = int((int64(p.Params.Panic)*int64(hosts)+999_999)/1_000_000), "panic below "+p.Params.Panic.String()
	if p.Params.Panic == 0 {
		healthy.Label = "panic mode is off"
	}
	if p.panics {
		c.Activity(engine.Diamond, "panic mode")
		healthy.Mark = engine.Doubtful
	} else if healthy.Value == 0 && p.size > 0 {
		c.Activity(engine.Octagon, "no healthy upstream")
	}
	if p.Params.Outliers {
		allowed := p.ejectable(&p.Params)
		if p.Params.AlwaysEjectOneHost {
			allowed = max(1, allowed)
		}
		serving.Usage(c, "ejected", p.ejected(), allowed).Text = engine.Sprint("% of % allowed", p.ejected(), allowed)
	}
	busiest := 0
	for i := range p.members {
		busiest = max(busiest, p.members[i].Active)
	}
	c.Fact("busiest host", "%", busiest)
	if p.Params.retriesOn(connectFailure) {
		serving.Usage(c, "active retries", len(p.latest), p.retryLimit())
	}
	return c
}

// draw adds a host's tile. Its status combines what is wrong with it and the proxies' verdict, which may disagree.
func (h *host) draw(s *engine.Scene, verdict string, dot bool) *engine.Card {
	m := s.Member(h.ID)
	c := s.Card(h.ID, "Host", engine.ServerIcon, 2)
	load := serving.Load{Busy: h.station.Busy(), Workers: h.Params.Workers, Queued: len(h.station.Queue()), Limit: h.Params.Queue}
	if m.Down {
		load = serving.Load{}
	}
	load.Show(c)
	if dot && c.StatusShape == engine.Diamond { // only a plain dot shows its number of requests
		c.StatusShape = engine.Circle
	}
	switch c.Excluded = verdict != ""; {
	case h.fails && !m.Down && c.Excluded:
		c.Status(engine.Octagon, "5xx, %", verdict)
	case h.fails && !m.Down:
		c.Activity(engine.Octagon, "returns 5xx")
	case c.Excluded:
		c.Status(engine.Dashed, "%", verdict)
	case h.slow > 0 && !load.Overloaded():
		c.Activity(engine.Diamond, "slow")
	}
	return c
}
