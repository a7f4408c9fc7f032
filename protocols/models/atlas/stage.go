package atlas

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/serving"
)

const (
	graphSteps  = 15 // how many steps the dashboard's chart covers
	resultLines = 2  // how many lines of a query's result it lists
	ruleLines   = 2
)

// stage draws the metrics pipeline, from the instances to the alerts, under a dashboard of what the mirrors know.
func stage(s *engine.Scene) {
	var clients, instances, mirrors []*engine.Card
	for _, id := range s.OfRole("visitors") {
		clients = append(clients, serving.Clients(s, id))
	}
	for _, i := range engine.Each[*instance](&s.Global) {
		instances = append(instances, i.draw(s))
	}
	service := s.Group("Service")
	service.Tiles = true
	for _, c := range instances {
		c.In(service)
	}
	s.Link(serving.Pool(s, "Clients", clients), service.End(), engine.BulkLink, "")
	for id, m := range engine.Each[*mirror](&s.Global) {
		c := s.Card(id, "Mirror", engine.DatabaseIcon, 3)
		c.Fact("time series", "%", len(m.store.Series))
		mirrors = append(mirrors, c)
	}
	backend := serving.Pool(s, "Atlas", mirrors)
	for id, p := range engine.Each[*publisher](&s.Global) {
		c := s.Card(id, "Publish", engine.ProxyIcon, 2)
		c.Fact("reports", "%", p.Reports)
		s.Link(service.End(), c.End, engine.DataLink, "")
		s.Link(c.End, backend, engine.DataLink, "")
	}
	for _, a := range engine.Each[*alert](&s.Global) {
		c := a.draw(s)
		for i, id := range a.Of('a') {
			if link := s.Link(engine.At(id), c.End, engine.DataLink, ""); i != a.mirror {
				link.State = engine.QuietLink
			}
		}
	}
	board := dashboard(s)
	s.Link(backend, board.End, engine.ControlLink, "")
	s.Legend(engine.BusySample, "status 200")
	s.Legend(engine.FailedSample, "status 5xx")
	s.Thumbnail = []engine.End{board.End}
}

func (i *instance) draw(s *engine.Scene) *engine.Card {
	c := s.Card(i.ID, "Instance", engine.ServerIcon, 1)
	serving.Load{Busy: i.station.Busy(), Workers: i.Params.Workers, Queued: len(i.station.Queue()), Limit: i.Params.Queue}.Show(c)
	if i.fails {
		c.Activity(engine.Octagon, "returns 500")
	}
	return c
}

func (a *alert) draw(s *engine.Scene) *engine.Card {
	c := s.Card(a.ID, "Alerts", engine.EyeIcon, 4).Activity(engine.Circle, "quiet")
	if a.firing() {
		c.Activity(engine.Octagon, "firing")
	}
	rules := c.Table(ruleLines, engine.Column{Name: "rule", Chars: 17})
	rules.Text = "no rules"
	for _, firing := range []bool{true, false} {
		for _, r := range a.rules {
			if r.Firing != firing {
				continue
			}
			if row := rules.Row(r.Expr.metric()); firing {
				row.Cells[0].Mark = engine.Undone
			}
		}
	}
	return c
}

// metric returns the name of the first metric that an expression selects, or the whole expression if it selects none by name.
func (e Expr) metric() string {
	_, rest, found := strings.Cut(string(e), keys[tagName]+",")
	if !found {
		return string(e)
	}
	name, _, _ := strings.Cut(rest, ",")
	return name
}

// dashboard charts the request rate that the first running mirror stores, and lists the latest values of its last query.
func dashboard(s *engine.Scene) *engine.Card {
	params := s.Params.(Params)
	c := s.Inset("dashboard", "Dashboard", engine.ControllerIcon, 3).Status(engine.Octagon, "no mirror is up")
	c.Control = true
	chart := c.Bars(requests, make([]engine.Bucket, graphSteps))
	chart.Text, chart.Label = "no data", engine.Sprint("% ago", (graphSteps+1)*params.Step)
	result := c.Table(resultLines, engine.Column{Name: "last query", Chars: 26}, engine.Column{Name: "value", Chars: 6})
	result.Text = "no data"
	for id, m := range engine.Each[*mirror](s.Running) {
		if m.store.Step == 0 { // it has not started
			break
		}
		c.Status("", "from %, step %", id, params.Step)
		m.store.chartRequests(chart)
		query := m.graph
		if query == "" {
			query = defaultQuery
		}
		lines, _ := evaluate(query, &m.store)
		for i := range lines {
			name := lines[i].Tags.String()
			if name == "" {
				name = query.metric()
			}
			if value := lines[i].last(); value != noData {
				result.Row(name, value.short())
			}
		}
		break
	}
	return c
}

// chartRequests fills a bar for each of the latest complete steps with its number of requests, and states the latest rate.
func (s *store) chartRequests(chart *engine.Widget) {
	latest := noData
	for i := range s.Series {
		x := &s.Series[i]
		if x.Tags[tagName] != requests {
			continue
		}
		for at := range chart.Buckets {
			rate := x.value(s.complete()-int64(len(chart.Buckets)-1-at), s.Step)
			if rate == noData {
				continue
			}
			if count := int(scaled(int64(rate), s.Step, 1000*int64(one))); x.Tags[tagStatus] == "200" {
				chart.Buckets[at].Succeeded += count
			} else {
				chart.Buckets[at].Failed += count
			}
			if at == len(chart.Buckets)-1 {
				latest = reduce("sum", latest, rate)
			}
		}
	}
	if latest != noData {
		chart.Text = latest.short() + "/s"
	}
}
