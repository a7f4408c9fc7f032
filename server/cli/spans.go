package cli

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

const (
	waterfallWidth = 40 // columns in the time axis
	waterfallDepth = 12 // maximum indentation level
	waterfallLabel = 48 // maximum label width, in characters
)

// printSpans prints a waterfall for each trace in the run's first branch, including traces that start where context was lost.
func (m *Main) printSpans(r *scenario.Result, carry tracing.Carry) error {
	traces, err := tracing.Read(r.Main().Recording().Head(), carry)
	if err != nil {
		return err
	}
	out := bufio.NewWriter(m.Stdout) // tabwriter makes one write per cell
	t := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for i, s := range traces.Roots {
		if i > 0 {
			fmt.Fprintln(t)
		}
		f := waterfall{s.Asked, max(s.Last(), s.Asked+1), r.Script.Cluster.Protocol}
		f.print(t, s, 0)
	}
	return errors.Join(t.Flush(), out.Flush())
}

// A waterfall is the time range of one trace's axis.
type waterfall struct {
	from, until engine.Time
	protocol    *engine.Protocol
}

// print prints a span and its descendants.
func (f waterfall) print(w io.Writer, s *tracing.Span, depth int) {
	fmt.Fprintf(w, "%s\t%s\t%s\n", f.label(s, depth), f.bar(s), f.protocol.Display(timing(s)))
	for _, c := range s.Within {
		f.print(w, c, depth+1)
	}
}

// bar draws a span: a solid line for processing, and dots while the request and response are in flight.
func (f waterfall) bar(s *tracing.Span) string {
	bar := []rune(strings.Repeat(" ", waterfallWidth))
	draw := func(from, until engine.Time, c rune) {
		for i := f.column(from); i <= f.column(until); i++ {
			bar[i] = c
		}
	}
	draw(s.Asked, max(s.Asked, s.Begin, s.Answered), '·')
	if s.Begin != tracing.Never {
		draw(s.Begin, s.End, '━')
	}
	return string(bar)
}

func (f waterfall) column(t engine.Time) int {
	return int(int64(t-f.from) * (waterfallWidth - 1) / int64(f.until-f.from))
}

// label names a span's caller, callee and operation.
func (f waterfall) label(s *tracing.Span, depth int) string {
	who := s.From.String()
	if !s.Operation() {
		who += " → " + s.To.String()
	}
	text := []rune(strings.Repeat("  ", min(depth, waterfallDepth)) + f.protocol.Display(who+": "+engine.Plain(s.Name)))
	if len(text) > waterfallLabel {
		text = append(text[:waterfallLabel-1], '…')
	}
	return string(text)
}

// timing returns a span's start and end, any missing response, and its cause if the trace context was lost.
func timing(s *tracing.Span) string {
	text := times(s)
	if c := s.Cause; c != nil {
		text += fmt.Sprintf(", context lost: caused by %s on %v", engine.Plain(c.Name), c.To)
	}
	return text
}

func times(s *tracing.Span) string {
	if s.Begin == tracing.Never {
		return fmt.Sprintf("%v, not received", s.Asked)
	}
	text := s.Begin.String()
	if s.End != s.Begin {
		text += fmt.Sprintf(" to %v", s.End)
	}
	switch {
	case s.Answered != tracing.Never:
	case s.Operation():
		text += ", no response"
	case s.Replied:
		text += ", response not received"
	}
	return text
}
