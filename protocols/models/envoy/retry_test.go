package envoy

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search"
)

const retrying = "cluster envoy check=none outliers=false lb=round-robin latency=1ms seed=1 "

func TestEachPolicyRetriesItsOwnFailuresAndThoseOfThePoliciesBeforeIt(t *testing.T) {
	policies := []string{"none", "connect-failure", "reset", "gateway-error", "5xx"}
	for name, c := range map[string]struct {
		from    int // in policies
		params  string
		actions string
	}{
		"a refusal":               {1, "", "crash n1\nset retry-on=%s\ncommand c1 get"},
		"a connect timeout":       {1, "connect_timeout=200ms", "crash n1 silent=true\nset retry-on=%s\ncommand c1 get"},
		"a reset after a refusal": {2, "", "crash n1\ncommand c1 get\nrun 1s\nrestart n1\nset retry-on=%s\ncommand c1 get\nrun 50ms\ncrash n1"},
		"a reset after a reboot":  {2, "", "command c1 get\nrun 1s\ncrash n1 silent=true\nrestart n1\nset retry-on=%s\ncommand c1 get"},
		"a reset":                 {2, "", "set retry-on=%s\ncommand c1 get\nrun 50ms\ncrash n1"},
		"a second reset":          {2, "", "crash n1\ncommand c1 get\nrun 1s\nrestart n1\ncommand c1 get\nrun 1s\nset retry-on=%s\ncommand c1 get\nrun 50ms\ncrash n1"},
		"a per-try timeout":       {2, "per-try-timeout=50ms", "set retry-on=%s\ncommand c1 get"},
		"a 503":                   {3, "workers=1 queue=0", "set retry-on=%s\ncommand c1 get\ncommand c1 get"},
		"a 500":                   {4, "", "set retry-on=%s\ncommand n1 fail\ncommand c1 get"},
		"the route timeout":       {5, "route-timeout=50ms per-try-timeout=50ms", "set retry-on=%s\ncommand c1 get"},
	} {
		for i, policy := range policies {
			t.Run(name+"/"+policy, func(t *testing.T) {
				want := 0
				if i >= c.from {
					want = 1
				}
				runtest.Passes(t, &Protocol, fmt.Sprintf(retrying+"host=1 takes=100ms "+c.params+"\n"+c.actions+"\nrun 1s\nexpect open c1 = 0\nexpect retries = %d", policy, want))
			})
		}
	}
}

func TestRetryLimits(t *testing.T) {
	const tenFail = "command n1 fail; load c1 get every=1us count=10; run 1s; expect open c1 = 0; "
	const hundredActive = "host=2 workers=100 takes=1s%s; load c1 get every=1ms count=100; run 200ms; crash n1; run 5ms; "
	runtest.Each(t, &Protocol, retrying+"retry-on=5xx ", map[string]string{
		"num-retries":                    "host=1 num-retries=4; command n1 fail; command c1 get; run 2s; expect retries = 4; expect open c1 = 0",
		"max-retries":                    "host=1; " + tenFail + "expect retries = 3; expect retry-overflows = 7; command c1 get; run 1s; expect retries = 4",
		"the least that a budget allows": "host=1 retry-budget=1% min-retry-concurrency=5; " + tenFail + "expect retries = 5",
		// 50 requests fail one by one. The 17th finds 83 others active, and the 18th 82: 20% of either is 16.
		"a budget":         fmt.Sprintf(hundredActive, " retry-budget=20%") + "expect retries = 16; expect retry-overflows = 34",
		"a late response":  "host=2 takes=10ms per-try-timeout=50ms; command n1 slow by=6; command c1 get; run 1s; expect retries = 1; expect acknowledged c1 = 1",
		"no host is left":  "host=1 panic=0%; set outliers=true; set consecutive5xx=1; set max-ejection=100%; command n1 fail; command c1 get; run 50ms; expect retries = 1; expect open c1 = 0; run 20s",
		"during a retry":   "host=1 takes=1s per-try-timeout=200ms route-timeout=300ms; command c1 get; run 299ms; expect open c1 = 1; run 4ms; expect open c1 = 0; run 2s",
		"during a backoff": "host=1 base-interval=1m route-timeout=20ms; command n1 fail; command c1 get; run 23ms; expect retries = 1; expect open c1 = 0; run 2m",
	})
}

func TestConnectFailures(t *testing.T) {
	runtest.Each(t, &Protocol, retrying+"retry-on=connect-failure ", map[string]string{
		"a dead machine, after 5 s": "host=2; crash n1 silent=true; command c1 get; run 5s; expect open c1 = 1; run 1s; expect acknowledged c1 = 1",
		"a removed host":            "host=2; remove n1; command c1 get; run 6s; expect acknowledged c1 = 1",
		"the first refusal":         "host=2; crash n1; run 10s; load c1 get every=500ms count=6; run 5s; expect acknowledged c1 = 6",
		"a pooled connection, and then a new one": "host=1; command c1 get; run 1s; crash n1 silent=true; command c1 get; run 16s; " +
			"expect open c1 = 0; expect retries = 0; command c1 get; run 6s; expect retries = 1",
		"a request that may have arrived": "host=1 takes=1m; command c1 get; run 1s; isolate n1; command c1 get; run 14s; command c1 get; " +
			"run 2s; command c1 get; run 6s; expect retries = 1",
		"a short partition": "host=1; command c1 get; run 1s; isolate n1; command c1 get; run 150ms; heal; run 1s; " +
			"expect acknowledged c1 = 2; expect retries = 0",
	})
}

func TestAListOfPoliciesMeansTheBroadest(t *testing.T) {
	const a503 = "host=1 takes=100ms workers=1 queue=0; command c1 get; command c1 get; run 1s; "
	runtest.Each(t, &Protocol, retrying, map[string]string{
		"broadest last":  "retry_on=connect-failure,gateway-error " + a503 + "expect retries = 1",
		"broadest first": "retry_on=gateway-error,connect-failure " + a503 + "expect retries = 1",
		"too narrow":     "retry_on=reset,connect-failure " + a503 + "expect retries = 0",
	})
}

func TestAListOfPoliciesIsNeitherWeakenedNorStrengthened(t *testing.T) {
	for list, want := range map[string]string{
		"5xx,reset":                                  "5xx",
		`" reset , connect-failure,"`:                "reset",
		"refused-stream,gateway-error":               "gateway-error",
		"reset,reset-before-request,CONNECT_FAILURE": "reset",
	} {
		s, err := scenario.Parse("cluster envoy retry_on="+list, func(string) *engine.Protocol { return &Protocol })
		if err != nil || s.Cluster.Setting("retry-on") != want {
			t.Errorf("%s: got %v, %v; want %s", list, s, err, want)
		}
	}
	for list, want := range map[string]string{
		"refused-stream":                 "refused-stream is not modeled",
		"connect-failure,refused-stream": "refused-stream is not modeled",
		"5xx,retriable-4xx":              "retriable-4xx is not modeled",
		"unavailable,5xx":                "unavailable is not modeled",
		"5xx,rest":                       `not rest; did you mean "reset"?`,
		"reset, 5xx":                     "expected key=value, not 5xx",
		",":                              "not ,",
	} {
		runtest.Refuses(t, &Protocol, "cluster envoy retry_on="+list, want)
	}
}

func TestTheBackOffRangesAreThoseOfEnvoysSource(t *testing.T) {
	p := defaults()
	for i, most := range []engine.Duration{25, 50, 100, 200, 250, 250} {
		if got, want := p.backOff(i+1), engine.Between(0, most*engine.Millisecond); got.String() != want.String() {
			t.Errorf("retry %d: got %v, want %v", i+1, got, want)
		}
	}
}

func TestNoOrderOfRetriesAndTimeoutsLosesTrackOfARequest(t *testing.T) {
	p := Protocol
	p.Invariants = []engine.Invariant{{Name: "accounting", Title: "Each request is active at one host or backing off", Check: ofProxies(func(p *proxy) error {
		open, retried := len(p.calls), 0
		for n, c := range p.calls {
			if c.Host == backingOff {
				open--
			}
			if len(c.Tried) > 0 && p.latest[c.First] == n {
				retried++
			}
		}
		for i := range p.members {
			open -= p.members[i].Active
		}
		if open != 0 || retried != len(p.latest) {
			return engine.Violated("calls %v, retries %v", p.calls, p.latest)
		}
		return nil
	})}}
	params := p.Explore.Params.(Params)
	params.RetryOn, params.PerTryTimeout, params.Panic = "5xx", engine.Second, 0
	p.Explore.Commands = func([]engine.NodeID) []engine.Asked {
		return []engine.Asked{{To: engine.ID('n', 1), Event: Fail{}}, {To: engine.ID('c', 1), Event: Get{}}}
	}
	search.Exhaustive(t, &p, search.Options{Params: params})
}
