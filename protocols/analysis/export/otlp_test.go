package export_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/collector/pdata/pcommon"
	"go.opentelemetry.io/collector/pdata/ptrace"

	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// spansOf parses a sample's export with the OpenTelemetry Collector's own parser, and returns the spans by ID.
func spansOf(t *testing.T, s sample) map[pcommon.SpanID]ptrace.Span {
	t.Helper()
	text, _ := s.export(t, export.OTLP)
	traces, err := (&ptrace.JSONUnmarshaler{DisallowUnknownFields: true}).UnmarshalTraces([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	spans := map[pcommon.SpanID]ptrace.Span{}
	for _, resource := range traces.ResourceSpans().All() {
		if name, _ := resource.Resource().Attributes().Get("service.name"); name.Str() == "" {
			t.Error("a resource has no service.name")
		}
		for _, scope := range resource.ScopeSpans().All() {
			for _, span := range scope.Spans().All() {
				spans[span.SpanID()] = span
			}
		}
	}
	if len(spans) != traces.SpanCount() {
		t.Errorf("%d spans have only %d IDs", traces.SpanCount(), len(spans))
	}
	return spans
}

func eventOf(span ptrace.Span) sim.EventID {
	k, _ := span.Attributes().Get("quorumlab.event")
	return sim.EventID(k.Int())
}

func TestAStartTimeShiftsEverySpanAndChangesTheTraceIDs(t *testing.T) {
	s := sampleOf(t, "cluster mutex latency=10ms\nat 1s command n1 acquire\nrun 2s\n", 100)
	s.options.From = engine.Time(engine.Second)
	undated := spansOf(t, s)
	start := time.Date(2026, 3, 1, 9, 30, 0, 0, time.UTC)
	s.options.Start = start.UnixMicro()
	shift := start.Sub(time.Date(2000, 1, 1, 0, 0, 1, 0, time.UTC))
	dated := spansOf(t, s)
	if len(dated) == 0 || len(dated) != len(undated) {
		t.Fatalf("%d spans with a start time, and %d without", len(dated), len(undated))
	}
	for id, span := range dated {
		old := undated[id]
		if span.StartTimestamp()-old.StartTimestamp() != pcommon.Timestamp(shift) || span.EndTimestamp()-old.EndTimestamp() != pcommon.Timestamp(shift) {
			t.Errorf("event %d moved from %v to %v", eventOf(span), old.StartTimestamp(), span.StartTimestamp())
		}
		if span.TraceID() == old.TraceID() {
			t.Errorf("event %d has the same trace ID in both exports", eventOf(span))
		}
	}
}

func TestTheCollectorParsesOTLPAndEachParentIsACause(t *testing.T) {
	eachSample(t, func(t *testing.T, s sample) {
		spans, received := spansOf(t, s), 0
		for id, span := range spans {
			if id.IsEmpty() || span.TraceID().IsEmpty() || span.Name() == "" || span.StartTimestamp() == 0 || span.EndTimestamp() < span.StartTimestamp() {
				t.Fatalf("the span of event %d lacks an ID, a name or valid times", eventOf(span))
			}
			if span.Kind() == ptrace.SpanKindProducer && span.Status().Code() != ptrace.StatusCodeError {
				t.Errorf("the lost message of event %d is not an error", eventOf(span))
			} else if span.Kind() != ptrace.SpanKindProducer && s.rec.Trace().Event(eventOf(span)).Kind == sim.KindRecv {
				received++
			}
			for _, link := range span.Links().All() {
				if to, ok := spans[link.SpanID()]; !ok || to.TraceID() != link.TraceID() {
					t.Errorf("the link of event %d leads nowhere", eventOf(span))
				}
			}
			if span.ParentSpanID().IsEmpty() {
				continue
			}
			parent, ok := spans[span.ParentSpanID()]
			if !ok || parent.TraceID() != span.TraceID() {
				t.Fatalf("the parent of event %d is not in its trace", eventOf(span))
			}
			k := eventOf(span)
			for k > eventOf(parent) { // idle timers in between have no span
				k = s.rec.Trace().Event(k).Cause
			}
			if k != eventOf(parent) {
				t.Errorf("event %d is the parent of event %d, but did not cause it", eventOf(parent), eventOf(span))
			}
		}
		if want := s.count(sim.KindRecv); received != want {
			t.Errorf("%d spans for %d received messages", received, want)
		}
	})
}

func TestUsersTextSurvivesTheCollectorsParser(t *testing.T) {
	var narration []string
	for _, span := range spansOf(t, troublesomeRun(t)) {
		if v, ok := span.Attributes().Get("quorumlab.narration"); ok {
			narration = append(narration, v.Str())
		}
	}
	for _, text := range troublesome {
		want := strings.TrimSpace(engine.Plain(text))
		if !slices.ContainsFunc(narration, func(s string) bool { return strings.Contains(s, want) }) {
			t.Errorf("no span has the narration %q; they have %q", want, narration)
		}
	}
}
