package tracing_test

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
)

func TestATraceViewShowsEachSpansSelfTimeAndWaits(t *testing.T) {
	for text, want := range map[string]string{
		"cluster saga latency=10ms\ncommand c1 buy\nrun until=idle\ncommand c2 look\nrun 20ms\n": "c2 look item=chairs: 80ms 0 ms of 20 ms;  n3 StockRequest: own 80ms 20 ms",
		"cluster saga latency=10ms\ncommand c1 buy\nrun until=idle\n": "c1 buy: 0ms 0 ms of 80 ms;  n1 PlaceOrder: own 0ms, 10ms, own 70ms 20 ms of 80 ms; " +
			"  n2 Charge: own 10ms 20 ms;   n3 Reserve: own 30ms 20 ms;   n4 Ship: own 50ms 20 ms",
		"cluster saga latency=10ms style=choreographed relay=5ms\ncommand c1 buy\nrun 30ms\n": "c1 buy: 0ms 0 ms of 30 ms, no response;  n1 PlaceOrder: own 0ms 30 ms; " +
			"n2 OrderPlaced: lost 10ms, own 15ms 10 ms, caused by n1 PlaceOrder; n3 PaymentTaken: lost 25ms, 30ms 0 ms, not received",
	} {
		rows, err := tracing.SpanRows(runScenario(t, text), tracing.Headers)
		if err != nil {
			t.Fatal(err)
		}
		var all []string
		for _, r := range rows {
			var cells []string
			for _, x := range r.Cells {
				mark := map[engine.Mark]string{engine.Committed: "own ", engine.Doubtful: "lost "}[x.Mark]
				cells = append(cells, strings.TrimSpace(fmt.Sprintf("%s%v %s", mark, engine.Time(x.At-1), x.Text)))
			}
			all = append(all, r.Name+": "+strings.Join(cells, ", "))
		}
		if got := strings.Join(all, "; "); got != want {
			t.Errorf("%s:\n got %s\nwant %s", text, got, want)
		}
	}
}
