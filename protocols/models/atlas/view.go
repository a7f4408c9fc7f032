package atlas

import (
	"strconv"

	"quorumlab/protocols/engine"
)

const (
	panelGraph  = "graph"
	panelSeries = "series"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "serving", Shape: engine.Circle, Means: "serves requests and reports its metrics", AtOnce: true},
		{Name: "overloaded", Shape: engine.Diamond, Means: "has a full queue and rejects new requests", AtOnce: true},
		{Name: "failing", Shape: engine.Dashed, Means: "fails every request with HTTP 500", AtOnce: true},
		{Name: "publishing", Shape: engine.Hexagon, Means: "forwards metric reports to every mirror", AtOnce: true},
		{Name: "storing", Label: "mirror", Shape: engine.Square, Means: "a mirror that holds all recent time series in memory", AtOnce: true},
		{Name: "watching", Label: "no alerts", Shape: engine.Circle, Means: "evaluates alert rules once per step; none is firing", AtOnce: true},
		{Name: "firing", Shape: engine.Octagon, Means: "at least one alert is firing", AtOnce: true},
		{Name: "calling", Label: "clients", Shape: engine.Pill, Means: "clients that send requests", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "a request for a page", Bulk: true},
		{Name: "Response", Intent: engine.Yes, Means: "the page or an HTTP error", Bulk: true},
		{Name: "Publish", Intent: engine.Data, Means: "an instance’s metrics since its last report", Bulk: true},
		{Name: "Published", Intent: engine.Ack, Means: "acknowledges a report", Bulk: true},
		{Name: "Evaluate", Intent: engine.Ask, Means: "asks a mirror to evaluate an alert rule"},
		{Name: "Signal", Intent: engine.Yes, Means: "the rule’s result: 1 if the alert should fire, otherwise 0"},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelGraph, Kind: engine.ChartPanel, Legend: "the result of the last query, one data point per step"},
		{Name: panelSeries, Label: "time series", Kind: engine.TablePanel, Legend: "the first mirror’s time series, with their values in the last complete step"},
	}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "firing", Means: "has an alert that is firing", Holds: engine.SpanOf(func(a *alert) (bool, engine.Time) {
		return a.firing(), 0
	})}}
}

// View draws the clients and their open requests.
func (v *visitors) View(view *engine.View) {
	v.Calls.View(view)
	view.Tally("") // on a phone, a second line would overlap the instance below; the inspector shows the open requests
}

// View draws an instance and its queue.
func (i *instance) View(v *engine.View) {
	v.Tier(1)
	waiting := len(i.station.Queue())
	switch {
	case i.fails:
		v.Status("failing")
	case waiting > 0 && waiting >= i.Params.Queue:
		v.Status("overloaded")
	default:
		v.Status("serving")
	}
	if waiting > 0 {
		v.Tally("% queued", waiting)
	}
	v.Field("busy workers", i.station.Busy())
	v.Field("queued requests", waiting)
}

// View draws the publisher.
func (p *publisher) View(v *engine.View) {
	v.Tier(2)
	v.Status("publishing")
	v.Field("reports forwarded", p.Reports)
}

const (
	curvesMax = 12
	rowsMax   = 12
)

// View draws a mirror and its graph. The first mirror also lists its time series.
func (m *mirror) View(v *engine.View) {
	v.Tier(3)
	v.Status("storing")
	v.Tally("% series", len(m.store.Series))
	if v.Brief() {
		return
	}
	if m.graph != "" {
		v.Field("query", m.graph)
		lines, _ := evaluate(m.graph, &m.store)
		for i := range min(curvesMax, len(lines)) {
			m.draw(v, &lines[i])
		}
	}
	if m.ID.Index() == 1 {
		m.list(v)
	}
}

// draw adds a line to the graph, with a cell for each step that has data. Steps are numbered from 1.
func (m *mirror) draw(v *engine.View, l *line) {
	var row *engine.Row
	for i, value := range l.Values {
		at := int(m.store.complete()) - retainedSteps + 2 + i
		if value == noData || at < 1 {
			continue
		}
		if row == nil {
			row = v.Row(panelGraph)
			if row.Name = l.Tags.values(); row.Name == "" {
				row.Name = "all"
			}
		}
		row.Cells = append(row.Cells, engine.Cell{Text: value.short(), At: at})
	}
}

// list fills the series panel with the first rowsMax series, excluding histogram buckets.
func (m *mirror) list(v *engine.View) {
	rows := 0
	for i := range m.store.Series {
		x := &m.store.Series[i]
		if x.Tags[tagPercentile] != "" {
			continue
		}
		if rows++; rows <= rowsMax {
			row := v.Row(panelSeries)
			row.Name = Tags{x.Tags[tagName], x.Tags[tagNode], x.Tags[tagPath], x.Tags[tagStatus]}.values()
			row.Cell(x.value(m.store.complete(), m.store.Step).short(), 0, engine.Committed)
		}
	}
	if more := rows - rowsMax; more > 0 {
		row := v.Row(panelSeries)
		row.Name = "series not shown"
		row.Cell(strconv.Itoa(more), 0, engine.Unmarked)
	}
}

// View draws the alert service and its rules.
func (a *alert) View(v *engine.View) {
	v.Tier(4)
	v.Status("watching")
	if a.firing() {
		v.Status("firing")
	}
	if v.Brief() {
		return
	}
	for i := range a.rules {
		v.Fieldf("rule", "% (times fired: %)", string(a.rules[i].Expr), len(a.rules[i].Alarms))
	}
}
