package tracing

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// Slowest returns the span with the longest self time, and that time. It returns nil if there are no spans.
//
// A span lasts from when its request is sent until the response arrives, including network time, or until its last activity. Self
// time excludes the time spent in child spans. A request without a response lasts until it is retried or its parent ends.
func (t *Traces) Slowest() (slowest *Span, own engine.Duration) {
	for _, root := range t.Roots {
		t.until(root, t.now, func(s *Span, _ engine.Time, parts []interval) {
			if d := sum(parts); slowest == nil || d > own {
				slowest, own = s, d
			}
		})
	}
	return slowest, own
}

// An interval is part of a span's duration.
type interval struct{ from, to engine.Time }

func sum(parts []interval) (d engine.Duration) {
	for _, p := range parts {
		d += engine.Duration(p.to - p.from)
	}
	return d
}

// until returns when a span ended. latest is the end to assume if it never got a response. It calls each for every span in the
// subtree, with that span's end and self-time intervals.
func (t *Traces) until(s *Span, latest engine.Time, each func(s *Span, over engine.Time, own []interval)) engine.Time {
	over := max(s.Asked, s.End, s.Answered)
	if s.Answered == Never && (s.asks || s.parent == nil && s.Cause == nil) {
		over = max(over, latest)
	}
	within := make([]interval, len(s.Within))
	for i, c := range s.Within {
		end := over
		if !s.Replied {
			end = max(over, t.now)
		}
		for _, next := range s.Within[i+1:] {
			if next.Name == c.Name && next.To == c.To && next.Subject == c.Subject {
				end = next.Asked // retried
				break
			}
		}
		within[i] = interval{c.Asked, t.until(c, end, each)}
	}
	order.Sort(len(within), func(i, j int) bool { return within[i].from < within[j].from }, func(i, j int) { within[i], within[j] = within[j], within[i] })
	var own []interval
	at := s.Asked
	for _, w := range within {
		if w.from > at {
			own = append(own, interval{at, w.from})
		}
		at = max(at, w.to)
	}
	if over > at {
		own = append(own, interval{at, over})
	}
	over = max(over, at)
	each(s, over, own)
	return over
}
