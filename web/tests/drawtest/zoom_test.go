package drawtest

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/bridge"
	"quorumlab/web/tests/internal/testkit"
)

func TestZoomingInOnBulkTrafficShowsExactlyTheMessagesInFlight(t *testing.T) {
	const busy = "cluster rpc nodes=1 seed=3 workers=100 takes=exp(20ms) deadline=38ms\nload c1 get every=exp(1ms) until=2s\n"
	busyRuns := []string{
		busy + "run 3s\n",
		busy + "run 1s\nset latency=120ms\nrun 2s\n",
		busy + "run 610ms\npause n1\nrun 300ms\nresume n1\nrun 3s\n",
		busy + "run 1200ms\ncrash n1\nrun 300ms\nrestart n1\nrun 2s\n",
		busy + "run 610ms\nhold from=c1\nrun 300ms\nrelease\nrun 3s\n",
		// The calls of the first interval, which is not summed, stay open.
		"cluster rpc nodes=1 workers=1000 takes=60s deadline=60s\nload c1 get every=exp(1ms)\nrun 3s\n",
	}
	scenarios := slices.Clone(busyRuns)
	var known []*engine.Protocol
	for _, p := range all.Playable() {
		known = append(known, p.Protocol)
		hasBulkTraffic := slices.ContainsFunc(p.Protocol.Kinds, func(k engine.Kind) bool { return k.Bulk })
		if hasBulkTraffic && p.Protocol.Sandbox != nil {
			scenarios = append(scenarios, p.Protocol.Sandbox.Scenario)
		}
	}
	engines := http.NewServeMux()
	engines.Handle("/summed", serveBridge(t, bridge.New(known).WithMasses()))
	engines.Handle("/whole", serveBridge(t, bridge.New(known)))
	server := httptest.NewServer(engines)
	defer server.Close()

	var results []struct {
		Fetched bool
		Faults  []string
	}
	out := testkit.Node(t, "zoom.ts", append([]string{server.URL}, scenarios...)...)
	if err := json.Unmarshal(out, &results); err != nil || len(results) != len(scenarios) {
		t.Fatalf("got %d results, want %d: %v", len(results), len(scenarios), err)
	}
	for i, result := range results {
		if i < len(busyRuns) && !result.Fetched {
			t.Errorf("nothing was summed in:\n%s", scenarios[i])
		}
		if n := len(result.Faults); n > 0 {
			t.Errorf("%d faults in:\n%s\n%s", n, scenarios[i], strings.Join(result.Faults[:min(n, 5)], "\n"))
		}
	}
}
