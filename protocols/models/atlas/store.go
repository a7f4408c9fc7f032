package atlas

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
)

// retainedSteps is how many steps of data a mirror keeps (our choice). Atlas keeps 6 hours.
const retainedSteps = 60

// A store holds a mirror's time series. It is never persisted.
type store struct {
	Step   int64 // in milliseconds
	Now    engine.Time
	Series []series // sorted by tags
	Last   map[engine.NodeID]int64

	// Received is the sum of rate × milliseconds over all accepted reports, and Forgotten is the part that has been evicted.
	Received, Forgotten int64
}

// A series has one entry per step, starting at First: the sum of each reported value × the milliseconds that it covered.
type series struct {
	Tags  Tags
	Gauge bool
	First int64
	Sums  []int64
}

// missing marks a step with no reports.
const missing = int64(noData)

// stepOf returns the step that contains a time in milliseconds.
func (s *store) stepOf(at int64) int64 {
	if at < 0 {
		return -((-at + s.Step - 1) / s.Step)
	}
	return at / s.Step
}

// complete returns the last complete step. Reports for a step keep arriving until the following step ends.
func (s *store) complete() int64 { return s.stepOf(int64(s.Now)/1000) - 2 }

// heartbeat returns the gap, in milliseconds, after which Atlas treats a report as a node's first.
func (s *store) heartbeat() int64 {
	if s.Step < 60_000 {
		return 120_000
	}
	return 2 * s.Step
}

// inWindow reports whether a report's timestamp lies between the oldest retained step and the next step. Reports from badly skewed clocks
// are dropped (our choice).
func (s *store) inWindow(p *Publish) bool {
	step := s.stepOf(int64(p.At) / 1000)
	return step > s.complete()-retainedSteps && step <= s.stepOf(int64(s.Now)/1000)+1
}

// record ingests a report, which covers the time since the node's previous one.
func (s *store) record(p *Publish, rules *Params) {
	at := int64(p.At) / 1000
	from, known := s.Last[p.Node]
	if known && at <= from {
		return
	}
	if !known || at-from > s.heartbeat() {
		from = at - s.Step
	}
	s.Last[p.Node] = at
	metrics := p.Metrics
	if rules.Rollup == averages {
		metrics = averaged(metrics)
	}
	for _, m := range metrics {
		tags := p.Tags.with(m.Tags)
		if rules.Rollup != none {
			tags[tagNode] = ""
		}
		if !m.Gauge {
			s.Received += int64(m.Value) * (at - from)
		}
		if x := s.series(tags, m.Gauge); rules.LastValue || m.Gauge && rules.Rollup == none {
			*x.at(s.stepOf(at)) = int64(m.Value) * s.Step // the last value counts for the whole step
		} else {
			x.spread(int64(m.Value), from, at, s)
		}
	}
}

// spread normalizes a rate: each step gets it weighted by its overlap with the interval.
func (x *series) spread(rate, from, to int64, s *store) {
	for from < to {
		step := s.stepOf(from)
		end := min((step+1)*s.Step, to)
		at := x.at(step)
		if *at == missing {
			*at = 0
		}
		*at += rate * (end - from)
		from = end
	}
}

// at returns a pointer to a step's sum, extending the series if necessary.
func (x *series) at(step int64) *int64 {
	if len(x.Sums) == 0 {
		x.First = step
	}
	for ; step < x.First; x.First-- {
		x.Sums = order.Insert(x.Sums, 0, missing)
	}
	for int64(len(x.Sums)) <= step-x.First {
		x.Sums = append(x.Sums, missing)
	}
	return &x.Sums[step-x.First]
}

// value returns a step's data point.
func (x *series) value(step, length int64) Number {
	if step < x.First || step >= x.First+int64(len(x.Sums)) || x.Sums[step-x.First] == missing {
		return noData
	}
	return Number(scaled(x.Sums[step-x.First], 1, length))
}

// series returns the series with the given tags, creating it if necessary.
func (s *store) series(t Tags, gauge bool) *series {
	from, to := 0, len(s.Series)
	for from < to {
		if at := (from + to) / 2; s.Series[at].Tags.before(t) {
			from = at + 1
		} else {
			to = at
		}
	}
	if from == len(s.Series) || s.Series[from].Tags != t {
		s.Series = order.Insert(s.Series, from, series{Tags: t, Gauge: gauge})
	}
	return &s.Series[from]
}

// evict drops data that is older than the retention window.
func (s *store) evict() {
	first, left := s.complete()-retainedSteps+1, s.Series[:0]
	for _, x := range s.Series {
		for len(x.Sums) > 0 && x.First < first {
			if !x.Gauge && x.Sums[0] != missing {
				s.Forgotten += x.Sums[0]
			}
			x.First, x.Sums = x.First+1, x.Sums[1:]
		}
		if len(x.Sums) > 0 {
			left = append(left, x)
		}
	}
	s.Series = left
}

// total returns the sum of rate × milliseconds over all rate series, including evicted data.
func (s *store) total() int64 {
	sum := s.Forgotten
	for i := range s.Series {
		if x := &s.Series[i]; !x.Gauge {
			for _, part := range x.Sums {
				if part != missing {
					sum += part
				}
			}
		}
	}
	return sum
}
