package zuul

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// A trace records one request's path through the filters, for display. The next trace starts after this request completes.
type trace struct {
	Request int
	From    engine.NodeID
	Path    string
	Status  int // 0 until the request completes
	Parts   []span
	Ended   engine.Time
}

// A span is one filter or attempt. It lasts until the next one begins.
type span struct {
	Name  string // a leading space marks an attempt on an origin, nested under the endpoint
	Says  string // the outcome; "" while pending
	Began engine.Time
}

// spansMax limits the spans in a trace.
const spansMax = 12

func (s *trace) begin(request int, from engine.NodeID, path string, now engine.Time) {
	if s.Request == 0 || s.Status != 0 {
		*s = trace{Request: request, From: from, Path: path, Ended: now, Parts: s.Parts[:0]}
	}
}

func (s *trace) startSpan(request int, name string, now engine.Time) {
	if s.Request == request && len(s.Parts) < spansMax {
		s.Parts = append(s.Parts, span{Name: name, Began: now})
		s.Ended = now
	}
}

// setOutcome sets the outcome of the last span if it is pending, or with all, of every pending span.
func (s *trace) setOutcome(request int, all bool, what string) {
	if s.Request != request {
		return
	}
	for i := range s.Parts {
		if p := &s.Parts[i]; p.Says == "" && (all || i == len(s.Parts)-1) {
			p.Says = what
		}
	}
}

func (s *trace) end(request, status int, now engine.Time) {
	if s.Request == request {
		s.Status, s.Ended = status, now
	}
}

// view draws the request and its spans as a waterfall, in milliseconds since it arrived.
func (s *trace) view(v *engine.View) {
	if len(s.Parts) == 0 {
		return
	}
	first := s.Parts[0].Began
	bar := func(name string, from, to engine.Time, text string, mark engine.Mark) {
		at := func(t engine.Time) int { return int((t-first)/engine.Time(engine.Millisecond)) + 1 }
		row := v.Row(panelFilters)
		row.Name, row.Cells, row.Bar = name, []engine.Cell{{Text: text, At: at(from), Mark: mark}}, max(at(to), at(from)+1)
	}
	text, mark := "pending", engine.Doubtful
	if s.Status != 0 {
		text, mark = strconv.Itoa(s.Status), engine.Undone
		if s.Status == ok {
			mark = engine.Committed
		}
	}
	bar(s.From.String()+": "+engine.Plain(s.Path), first, s.Ended, text, mark)
	for i, p := range s.Parts {
		ended := s.Ended
		for _, next := range s.Parts[i+1:] {
			if len(next.Name) > 0 && (next.Name[0] != ' ' || p.Name[0] == ' ') {
				ended = next.Began
				break
			}
		}
		says := p.Says
		if says == "" {
			says = "…"
		}
		bar(" "+p.Name, p.Began, ended, says, engine.Unmarked)
	}
}
