package zuul

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func TestConformance(t *testing.T) {
	var configs []any
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) { p.Capacity, p.ShedFrom, p.FilterTakes = 3, 0, 5*engine.Millisecond },
		func(p *Params) {
			p.Capacity, p.DeviceRetries, p.Queue, p.Workers, p.Discipline = 2, 2, 0, 1, "priority"
		},
		func(p *Params) {
			p.MaxConnections, p.ReadTimeout = 1, 20*engine.Millisecond
			p.Routes = []Route{{"/", engine.ID('o', 1)}, {"/", engine.ID('o', 2)}}
		},
	} {
		p := defaults()
		change(&p)
		configs = append(configs, p)
	}
	enginetest.Run(t, &Protocol, enginetest.Params(configs...), enginetest.Reconfigures(), enginetest.Recovers(recovery()))
}

// recovery is bounded by the visitors' timeout, which outlasts the timeouts that trip an origin's circuit breaker.
func recovery() enginetest.Recovery {
	return enginetest.Recovery{
		ShortPartitions: true,

		Scenario: "cluster zuul visitors=1 routes=/:o1,/:o2 connect-timeout=200ms read-timeout=500ms patience=2s takes=10ms seed=1\n" +
			"load c1 ask path=/checkout every=50ms\nrun 1s",
		Within: 2500 * engine.Millisecond,
		Window: 3 * engine.Second,
		Blocks: func(o enginetest.Outage, _ string) string {
			if o.Role == "gateway" && !o.Returned {
				return "there is only one gateway"
			}
			return ""
		},
	}
}

var find = scenariotest.Only(&Protocol)

func TestScenariosRunAsTheySay(t *testing.T) { scenariotest.Folder(t, "scenarios/*.txt", find) }

func TestNoOrderOfThreeRequestsWithACrashBreaksAGateway(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestNoOrderOfARequestWithSlowFiltersBreaksAGateway(t *testing.T) { // a connection may open while the response is in flight
	p := defaults()
	p.FilterTakes = 5 * engine.Millisecond
	p.Retries = 0
	search.Exhaustive(t, &Protocol, search.Options{Params: p, Faults: &engine.Faults{}, Commands: []engine.Asked{{To: engine.ID('c', 1), Event: Ask{Path: "/checkout", Priority: 10}}}})
}

// The published points on the curve are "at 35%, it's still in the mid-90s", 50 at 80% and 10 at 95%.
func TestThePriorityThresholdFollowsThePublishedCurve(t *testing.T) {
	p := defaults()
	p.Capacity, p.ShedFrom = 1000, 0
	for _, x := range []struct{ inFlight, published int }{{0, 100}, {350, 95}, {800, 50}, {950, 10}, {1000, 0}} {
		threshold := priorityThreshold(p.pressure(x.inFlight))
		if threshold < x.published-5 || threshold > x.published+5 {
			t.Errorf("with %d of 1000 in flight, priorities up to %d are admitted, the published value is %d", x.inFlight, threshold, x.published)
		}
	}
}

func TestPressureRisesFromTheSheddingThreshold(t *testing.T) {
	for _, x := range []struct {
		from           engine.PerMillion
		inFlight, want int
	}{{800_000, 80, 0}, {800_000, 90, 500}, {800_000, 99, 950}, {800_000, 100, full}, {1_000_000, 99, 0}, {1_000_000, 100, full}, {0, 1, 10}} {
		p := defaults()
		p.ShedFrom = x.from
		if got := p.pressure(x.inFlight); got != x.want {
			t.Errorf("shed-from=%v, %d of 100 in flight: the pressure is %d, expected %d", x.from, x.inFlight, got, x.want)
		}
	}
}

func TestARouteServesItsPathAndSubpaths(t *testing.T) {
	shop, all := Route{Path: "/shop"}, Route{Path: "/"}
	for path, want := range map[string]bool{"/shop": true, "/shop/7": true, "/shopping": false, "/": false} {
		if got := shop.serves(path); got != want {
			t.Errorf("/shop serves %s: %v", path, got)
		}
		if !all.serves(path) {
			t.Errorf("/ does not serve %s", path)
		}
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster zuul capacity=0", "line 1, column 14: cluster: capacity: expected at least 1, not 0"},
		{"cluster zuul capacity=100001", "line 1, column 14: cluster: capacity: expected at most 100000, not 100001"},
		{"cluster zuul shed-from=80", "line 1, column 14: cluster: shed-from: expected a percentage such as 10% or 0.25%, not 80"},
		{"cluster zuul shed-from=101%", "line 1, column 14: cluster: shed-from: expected at most 100%, not 101%"},
		{"cluster zuul filter-takes=5", "line 1, column 14: cluster: filter-takes: expected a duration such as 50ms or 3s, not \"5\""},
		{"cluster zuul routes=checkout:o1", "line 1, column 14: cluster: routes: expected a path and its origin, such as /checkout:o1, not checkout:o1"},
		{"cluster zuul routes=/checkout:n1", "line 1, column 14: cluster: routes: expected a path and its origin, such as /checkout:o1, not /checkout:n1"},
		{"cluster zuul discipline=random", "line 1, column 14: cluster: discipline: expected one of fifo, lifo, priority or codel, not random"},
		{"cluster zuul filters=3", "line 1, column 14: cluster: "},
		{"cluster zuul\ncommand c1 ask path=/ priority=101", "line 2, column 23: command: ask: priority: expected at most 100, not 101"},
		{"cluster zuul\ncommand c1 ask page=/", "line 2, column 16: command: ask: "},
		{"cluster zuul\ncommand c1 buy", "line 2, column 12: command: expected "},
		{"cluster zuul\nexpect shed 0 = 1", "line 2, column 13: expect: shed: priority: expected at least 1, not 0"},
		{"cluster zuul\nexpect passed filter=gzip = 1", "line 2, column 15: expect: passed: filter: expected one of "},
	} {
		if _, err := scenario.Parse(c.text, find); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
