package export

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

const (
	// otlpEpoch is the Unix time, in microseconds, at which a run starts by default: 2000-01-01T00:00:00Z. OTLP treats a time of 0 as missing.
	otlpEpoch = 946_684_800_000_000

	// otlpLatestStart is 2200-01-01T00:00:00Z. Many tools keep nanoseconds in a signed 64-bit integer, which overflows in 2262.
	otlpLatestStart = 7_258_118_400_000_000

	// otlpDepth is how many spans deep a trace may be. Heartbeats and polling form chains of causes as long as the run.
	otlpDepth = 100
)

// Values of OTLP's SpanKind.
const (
	spanInternal = "1"
	spanServer   = "2"
	spanProducer = "4"
	spanConsumer = "5"
)

// A spanContext is a span's place in a trace. The zero value is no span.
type spanContext struct {
	root  sim.EventID // the event that started the trace
	id    uint64      // the event, shifted left by 16 bits, plus the number of a message that it lost
	depth int32
}

// A span is one OTLP span.
type span struct {
	spanContext
	cause      spanContext // its parent, or a link if it is in another trace
	name, kind string
	start, end engine.Time
	attributes []field
	failure    string
}

// writeOTLP writes an ExportTraceServiceRequest with one resource per node. Each event is a span, whose parent is its cause.
func writeOTLP(r *run) {
	spans := make([][]byte, len(r.world.Global().IDs)+1) // by slot+1
	contexts := make([]spanContext, r.Of)                // by event
	size := 0
	for k := r.first; r.fits(k, size); k++ {
		e := r.event(k)
		var cause spanContext
		if e.Cause >= r.first {
			cause = contexts[e.Cause-r.first]
		}
		if e.idle {
			contexts[k-r.first] = cause
			continue
		}
		s := r.spanOf(e, k, cause)
		contexts[k-r.first] = s.spanContext

		r.out = spans[e.Node+1]
		size -= len(r.out)
		r.putSpan(s, e, k)
		for i := range e.lost {
			m := &e.lost[i]
			r.putSpan(&span{spanContext{s.root, s.id + uint64(i) + 1, s.depth + 1}, s.spanContext, "lost " + m.kind, spanProducer, e.At, e.At,
				[]field{{"from", r.nodeName(m.id.From())}, {"to", r.nodeName(m.to)}, {"message", r.text(m.id.String())}, {"detail", r.detail(m)}}, m.loss}, e, k)
		}
		size += len(r.out)
		spans[e.Node+1] = r.out
	}

	r.out = make([]byte, 0, size+len(spans)<<8)
	r.put(`{"resourceSpans":[`)
	separator := "\n"
	for i, list := range spans {
		if len(list) > 0 {
			r.put(separator, `{"resource":{"attributes":[`, otlpString("service.name", r.slotName(int32(i-1))), ",",
				otlpString("service.namespace", r.text(r.world.Protocol().Name)), `]},"scopeSpans":[{"scope":{"name":"quorumlab"},"spans":[`)
			r.out = append(r.out, list[1:]...) // without the first comma
			r.put("]}]}")
			separator = ",\n"
		}
	}
	r.put("]}\n")
}

// spanOf returns an event's span. A message's span lasts while it is in flight, and an operation's until its response.
func (r *run) spanOf(e *event, k sim.EventID, cause spanContext) *span {
	s := &span{spanContext{cause.root, uint64(k) << 16, cause.depth + 1}, cause, e.name, spanInternal, e.At, e.At, r.fields(e), e.failure}
	if cause.id == 0 || len(e.calls) > 0 || s.depth > otlpDepth {
		s.root, s.depth = k, 1
	}
	if e.message != nil {
		s.kind, s.start = spanConsumer, min(r.sendOf(e.Msg).Leaves, e.At)
	}
	if len(e.calls) == 0 || e.Kind == sim.KindLost {
		return s
	}
	s.kind = spanServer
	request, response := "", ""
	for i, op := range e.calls {
		if i > 0 {
			request, response = request+"; ", response+"; "
		}
		request += r.request(op)
		if !r.completed(op) {
			s.end, response = r.To, response+"(none)"
			continue
		}
		s.end, response = max(s.end, op.ReturnAt), response+r.response(op)
		if !op.Succeeded() && s.failure == "" {
			s.failure = r.response(op)
		}
	}
	s.attributes = append(s.attributes, field{"request", request}, field{"response", response})
	return s
}

// putSpan writes a comma and a span of event k.
func (r *run) putSpan(s *span, e *event, k sim.EventID) {
	r.put(",\n{", r.otlpIDs(s.spanContext))
	if s.cause.root == s.root {
		r.put(`,"parentSpanId":"`, hex64(s.cause.id), `"`)
	} else if s.cause.id != 0 {
		r.put(`,"links":[{`, r.otlpIDs(s.cause), "}]")
	}
	r.put(`,"name":`, quoted(s.name), `,"kind":`, s.kind, `,"startTimeUnixNano":"`, r.otlpTime(s.start), `","endTimeUnixNano":"`, r.otlpTime(s.end),
		`","attributes":[{"key":"quorumlab.event","value":{"intValue":"`, decimal(int64(k)), `"}}`)
	if e.Cause != 0 {
		r.put(`,{"key":"quorumlab.cause","value":{"intValue":"`, decimal(int64(e.Cause)), `"}}`)
	}
	for _, f := range s.attributes {
		if f.value != "" {
			r.put(",", otlpString("quorumlab."+f.name, f.value))
		}
	}
	r.put("]")
	if s.failure != "" {
		r.put(`,"status":{"code":2,"message":`, quoted(s.failure), "}")
	}
	r.put("}")
}

// otlpIDs returns a span's traceId and spanId members. A trace ID starts with the run's hash, combined with the start time, so that
// two exports don't mix in a backend.
func (r *run) otlpIDs(c spanContext) string {
	return `"traceId":"` + hex64(r.hash^uint64(r.options.Start)) + hex64(uint64(c.root)) + `","spanId":"` + hex64(c.id) + `"`
}

// otlpTime returns a simulated time in Unix nanoseconds.
func (r *run) otlpTime(t engine.Time) string {
	if r.options.Start == 0 {
		return decimal(otlpEpoch+int64(t)) + "000"
	}
	return decimal(max(r.options.Start+int64(t-r.From), 1)) + "000" // a message can be sent before the range
}

func otlpString(key, value string) string {
	return `{"key":"` + key + `","value":{"stringValue":` + quoted(value) + "}}"
}
