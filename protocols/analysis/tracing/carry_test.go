package tracing_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/sim"
)

// traceSummary lists the traces of a run. A trace that lost its context is followed by the operation that caused it.
func traceSummary(t *testing.T, w *sim.World, carry tracing.Carry) string {
	t.Helper()
	var all []string
	for _, s := range traces(t, w, carry).Roots {
		text := outline(s)
		if s.Cause != nil {
			text += " for " + s.Cause.Name
		}
		all = append(all, text)
	}
	return strings.Join(all, "; ")
}

func TestContextPropagatesOnlyThroughItsCarriers(t *testing.T) {
	w := runScenario(t, "cluster saga style=choreographed latency=10ms relay=5ms\ncommand c1 buy\nrun until=idle\n")
	const whole = "c1 buy 0ms-80ms [n1 PlaceOrder 10ms-70ms [n2 OrderPlaced 25ms [n3 PaymentTaken 40ms [n4 StockReserved 55ms [n1 OrderShipped 70ms]]]]]"
	for carry, want := range map[tracing.Carry]string{
		tracing.Headers: "c1 buy 0ms-80ms [n1 PlaceOrder 10ms-70ms]; n2 OrderPlaced 25ms for PlaceOrder; n3 PaymentTaken 40ms for OrderPlaced; " +
			"n4 StockReserved 55ms for PaymentTaken; n1 OrderShipped 70ms for StockReserved",
		tracing.Timers:  whole,
		tracing.Subject: whole,
	} {
		if got := traceSummary(t, w, carry); got != want {
			t.Errorf("%s:\n got %s\nwant %s", carry, got, want)
		}
	}
}

func TestAMessagesSubjectSeparatesTwoOrdersInOneBatch(t *testing.T) {
	w := runScenario(t, "cluster saga style=choreographed latency=10ms relay=50ms chairs=2\ncommand c1 buy\nrun 1ms\ncommand c2 buy\nrun 75ms\n")
	for carry, want := range map[tracing.Carry]string{
		tracing.Timers:  "c1 buy 0ms [n1 PlaceOrder 10ms]; c2 buy 1ms [n1 PlaceOrder 11ms-61ms [n2 OrderPlaced 71ms, n2 OrderPlaced 71ms]]",
		tracing.Subject: "c1 buy 0ms [n1 PlaceOrder 10ms [n2 OrderPlaced 71ms]]; c2 buy 1ms [n1 PlaceOrder 11ms-61ms [n2 OrderPlaced 71ms]]",
	} {
		if got := traceSummary(t, w, carry); got != want {
			t.Errorf("%s:\n got %s\nwant %s", carry, got, want)
		}
	}
	second := traces(t, w, tracing.Timers).Roots[1].Within[0]
	if first := second.Within[0]; first.Subject != "o1" || first.Cause == nil || first.Cause == second || second.Within[1].Cause != nil {
		t.Errorf("want the first event attributed to its order, got %+v and %+v", first, second.Within[1])
	}
}

func TestAMessageCarriesItsTraceAndSpanIDs(t *testing.T) {
	w := runScenario(t, "cluster saga latency=10ms\ncommand c1 buy\nrun until=idle\n")
	read, trace := traces(t, w, tracing.Headers), w.Trace()
	var got []string
	for k := sim.EventID(1); k <= w.Count(); k++ {
		if e := trace.Event(k); e.Kind == sim.KindRecv {
			got = append(got, read.Parent(e.Msg))
		}
	}
	const id = "00-00000000000000000000000000070000-"
	want := []string{id + "0000000000070001-01", id + "0000000000080002-01", ""}
	if len(got) != 8 || got[0] != want[0] || got[1] != want[1] || got[2] != "" {
		t.Errorf("got %q, want %q", got, want)
	}
}
