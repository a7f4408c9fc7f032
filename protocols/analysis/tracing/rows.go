package tracing

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// Panels show only the most recent part of a long run.
const (
	spansShown = 40
	linesShown = 60
)

// SpanRows returns waterfall rows for the newest trace and the traces that overlap it. Columns are microseconds, starting at 1.
// Self time is marked Committed, and time spent waiting for children is unmarked. Where context was lost, the gap since the real
// cause is marked Doubtful.
func SpanRows(w *sim.World, carry Carry) ([]engine.Row, error) {
	t, err := Read(w, carry)
	if err != nil {
		return nil, err
	}
	v := view{t: t, over: map[*Span]engine.Time{}, own: map[*Span][]interval{}}
	for _, root := range t.Roots {
		t.until(root, t.now, func(s *Span, over engine.Time, own []interval) { v.over[s], v.own[s] = over, own })
	}
	for _, root := range v.newest() {
		v.add(root, 0)
	}
	return v.rows, nil
}

type view struct {
	t    *Traces
	over map[*Span]engine.Time
	own  map[*Span][]interval
	rows []engine.Row
}

// newest returns the latest root and the roots that overlap it, in their original order.
func (v *view) newest() (roots []*Span) {
	var from engine.Time = -1
	for _, s := range v.t.Roots {
		from = max(from, v.began(s))
	}
	for _, s := range v.t.Roots {
		if v.over[s] > from || v.began(s) == from {
			roots = append(roots, s)
		}
	}
	return roots
}

// began returns the call time of the operation that caused a span.
func (v *view) began(s *Span) engine.Time {
	for s.parent != nil || s.Cause != nil {
		if s.parent != nil {
			s = s.parent
		} else {
			s = s.Cause
		}
	}
	return s.Asked
}

func (v *view) add(s *Span, depth int) {
	if len(v.rows) == spansShown {
		return
	}
	row := engine.Row{Name: say.Sprintf("%s%v %s", spaces(depth), s.To, engine.Plain(s.Name)), Bar: column(max(v.over[s], s.Asked+1))}
	if s.Cause != nil && s.Cause.Asked < s.Asked {
		row.Cells = append(row.Cells, engine.Cell{Text: " ", Mark: engine.Doubtful, At: column(max(s.Cause.Asked, s.Cause.Begin))})
	}
	own := v.own[s]
	text := ms(engine.Duration(v.over[s] - s.Asked))
	if d := ms(sum(own)); d != text {
		text = say.Sprintf("%s of %s", d, text)
	}
	switch {
	case s.Begin == Never:
		text += ", not received"
	case s.Answered == Never && s.Operation():
		text += ", no response"
	case s.Cause != nil:
		text += say.Sprintf(", caused by %v %s", s.Cause.To, s.Cause.Kind())
	}
	at := s.Asked
	for _, p := range own {
		if p.from > at {
			row.Cells = append(row.Cells, engine.Cell{Text: " ", At: column(at)})
		}
		row.Cells = append(row.Cells, engine.Cell{Text: " ", Mark: engine.Committed, At: column(p.from)})
		at = p.to
	}
	if v.over[s] > at || len(own) == 0 {
		row.Cells = append(row.Cells, engine.Cell{Text: " ", At: column(at)})
	}
	row.Cells[len(row.Cells)-1].Text = text
	v.rows = append(v.rows, row)
	for _, c := range s.Within {
		v.add(c, depth+1)
	}
}

func column(t engine.Time) int { return int(t) + 1 }

func spaces(n int) string { return "            "[:min(n, 12)] }

// ms formats a duration in rounded milliseconds.
func ms(d engine.Duration) string {
	if d < 10*engine.Millisecond && d%engine.Millisecond != 0 {
		tenths := int(d+50) / 100
		return say.Sprintf("%d.%d ms", tenths/10, tenths%10)
	}
	if d >= engine.Second {
		return d.Rounded().Readable()
	}
	return strconv.Itoa(int((d+engine.Millisecond/2)/engine.Millisecond)) + " ms"
}

// LogRows returns table rows for the end of the merged logs: the timestamp and the text. A line that appears before its cause says
// so and is marked Undone.
func LogRows(w *sim.World) ([]engine.Row, error) {
	lines, err := Log(w)
	if err != nil {
		return nil, err
	}
	var rows []engine.Row
	for _, l := range lines[max(0, len(lines)-linesShown):] {
		row, mark := engine.Row{Name: l.Node.String()}, engine.Unmarked
		text := engine.Plain(l.Text)
		if l.Below.Event > 0 {
			mark = engine.Undone
			text += say.Sprintf(" (caused by %v at %v, below)", l.Below.Node, l.Below.At)
		}
		row.Cells = []engine.Cell{{Text: l.At.String(), At: 1, Mark: mark}, {Text: text, At: 2, Mark: mark}}
		rows = append(rows, row)
	}
	return rows, nil
}
