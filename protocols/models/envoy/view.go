package envoy

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

const (
	panelHosts = "hosts"
	panelLoad  = "load"
)

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "balancing", Shape: engine.Circle, Means: "balances requests across the hosts that it considers healthy", AtOnce: true},
		{Name: "panicking", Label: "panic mode", Shape: engine.Diamond, Means: "balances requests across all hosts because too few are healthy", AtOnce: true},
		{Name: "serving", Shape: engine.Circle, Means: "is serving requests normally", AtOnce: true},
		{Name: "behind", Label: "overloaded", Shape: engine.Diamond, Means: "a host with at least 10 queued requests per worker", AtOnce: true},
		{Name: "failing", Shape: engine.Octagon, Means: "a host that fails every request with 500", AtOnce: true},
		{Name: "slow", Shape: engine.Dashed, Means: "responds more slowly than normal", AtOnce: true},
		{Name: "calling", Label: "clients", Shape: engine.Pill, Means: "clients that send requests", AtOnce: true},
	}
}

func messageKinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Request", Intent: engine.Ask, Means: "an HTTP request", Bulk: true},
		{Name: "Response", Intent: engine.Yes, Means: "an HTTP response: 200 or an error", Bulk: true},
		{Name: "HealthCheck", Intent: engine.Beat, Means: "an active health check", Bulk: true},
		{Name: "Health", Intent: engine.Yes, Means: "the response to a health check", Bulk: true},
		{Name: "Query", Intent: engine.Ask, Means: "the database query in a deep health check", Bulk: true},
		{Name: "Rows", Intent: engine.Yes, Means: "the query result", Bulk: true},
		{Name: "Register", Intent: engine.Tell, Means: "announces a new host to a proxy (service discovery)"},
		{Name: "Closed", Intent: engine.No, Means: "the connection was reset or refused, or has timed out", Bulk: true},
	}
}

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: "under way", Label: "in flight", Kind: engine.ChartPanel, Legend: "client requests that are waiting for a response", Every: engine.Second / 10,
			Curves: &engine.Curves{{Name: "in flight", Of: "open"}}},
		{Name: "times", Label: "latency", Kind: engine.ChartPanel, Legend: "response time as seen by clients", Every: engine.Second / 10,
			Curves: &engine.Curves{{Name: "mean", Of: "mean"}}},
		{Name: panelLoad, Kind: engine.ChartPanel, Legend: "the number of hosts with at least 1, 2, 3, … active requests"},
		{Name: panelHosts, Kind: engine.TablePanel, Legend: "each host's health status, active requests and consecutive 5xx errors, as the proxy sees them"},
	}
}

func spans() []engine.Span {
	return []engine.Span{{Name: "panic", Label: "panic mode", Means: "balances requests across all hosts because too few are healthy", Holds: engine.SpanOf(func(p *proxy) (bool, engine.Time) {
		return p.panics, 0
	})}}
}

// rowsMax limits the rows of the hosts panel. Unhealthy hosts are listed first.
const rowsMax = 12

// View draws the proxy and its view of the hosts.
func (p *proxy) View(v *engine.View) {
	v.Tier(1)
	v.Status("balancing")
	if p.panics {
		v.Status("panicking")
	}
	v.Tally("% of % healthy", p.rotation(), len(p.hosts))
	if v.Brief() {
		return
	}
	v.Field("requests", lives.Count(p.lastRequest))
	v.Field("active requests", len(p.calls))
	if p.retries+p.overflows > 0 {
		v.Field("retries", p.retries)
		v.Field("prevented retries", p.overflows)
	}
	p.viewLoad(v)
	rows := 0
	for _, healthy := range []bool{false, true} {
		for i := range p.members {
			if m := &p.members[i]; m.healthy() == healthy && rows < rowsMax {
				rows++
				m.view(v.Row(panelHosts), p.ID.String()+" "+p.hosts[i].String())
			}
		}
	}
}

// viewLoad charts how many hosts have at least 1 active request, at least 2, and so on.
func (p *proxy) viewLoad(v *engine.View) {
	var hosts []int
	for i := range p.members {
		for n := range p.members[i].Active {
			if n == len(hosts) {
				hosts = append(hosts, 0)
			}
			hosts[n]++
		}
	}
	if len(hosts) == 0 {
		return
	}
	row := v.Row(panelLoad)
	for _, n := range hosts {
		row.Cell(strconv.Itoa(n), 0, engine.Unmarked)
	}
}

func (m *hostState) view(row *engine.Row, name string) {
	row.Name = name
	switch {
	case m.Ejected:
		row.Cell("ejected", 0, engine.Undone)
	case m.Failing && !m.Known:
		row.Cell("new", 0, engine.Doubtful)
	case m.Failing:
		row.Cell("unhealthy", 0, engine.Undone)
	default:
		row.Cell("healthy", 0, engine.Committed)
	}
	row.Cell(strconv.Itoa(m.Active), 0, engine.Unmarked)
	row.Cell(strconv.Itoa(m.Row), 0, engine.Unmarked)
}

// overloadedDepth is the queue length per worker at which a host is shown as overloaded. Shorter queues are normal.
const overloadedDepth = 10

// View draws a host and its queue.
func (h *host) View(v *engine.View) {
	v.Tier(2)
	switch {
	case h.fails:
		v.Status("failing")
	case h.slow > 0:
		v.Status("slow")
	case len(h.station.Queue()) >= overloadedDepth*h.Params.Workers:
		v.Status("behind")
	default:
		v.Status("serving")
	}
	if n := len(h.station.Queue()); n > 0 {
		v.Tally("% queued", n)
	}
	v.Field("busy workers", h.station.Busy())
	v.Field("queued requests", len(h.station.Queue()))
}

// View draws the database.
func (d *database) View(v *engine.View) {
	v.Tier(3)
	v.Status("serving")
	if d.slow > 0 {
		v.Status("slow")
	}
}
