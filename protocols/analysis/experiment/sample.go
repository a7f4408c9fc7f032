package experiment

import (
	"math"
	"math/bits"
)

// A Sample aggregates trials at one axis value.
type Sample struct {
	Trials  uint64
	Cut     uint64  // incomplete trials, which are included in Trials but not in the tallies
	Tallies []Tally // one per measure
}

// A Tally aggregates one measure.
type Tally struct {
	Yes   uint64   // yes-or-no measure: the number of trials in which it was true
	Steps []uint64 // numeric measure: the count in each histogram bucket
}

// Add merges another sample of the same experiment and axis value into s.
func (s *Sample) Add(o *Sample) {
	s.Trials += o.Trials
	s.Cut += o.Cut
	if s.Tallies == nil {
		s.Tallies = make([]Tally, len(o.Tallies))
	}
	for i := range o.Tallies {
		t, more := &s.Tallies[i], &o.Tallies[i]
		t.Yes += more.Yes
		for step, n := range more.Steps {
			t.count(step, n)
		}
	}
}

func (t *Tally) count(step int, n uint64) {
	if step >= len(t.Steps) {
		t.Steps = append(t.Steps, make([]uint64, step+1-len(t.Steps))...)
	}
	t.Steps[step] += n
}

// The histogram has one bucket per integer below 2^precisionBits, then 2^(precisionBits-1) buckets per power of two.
const precisionBits = 8

// bucketOf returns the histogram bucket for v. Negative values count as 0.
func bucketOf(v int64) int {
	v = max(v, 0)
	if v < 1<<precisionBits {
		return int(v)
	}
	shift := bits.Len64(uint64(v)) - precisionBits
	return shift<<(precisionBits-1) + int(v>>shift)
}

func bucketMidpoint(step int) int64 {
	if step < 1<<precisionBits {
		return int64(step)
	}
	shift := step>>(precisionBits-1) - 1
	return int64(step-shift<<(precisionBits-1))<<shift + 1<<shift/2
}

// An Estimate is a proportion in parts per million, or a number in the measure's unit.
type Estimate struct {
	Value     int64
	Low, High int64 // 95% confidence interval
}

// z95 is the z-score for 95% confidence.
const z95 = 1.96

// share estimates a proportion with the Wilson score interval (1927), which always stays between 0 and 1.
func share(yes, of uint64) Estimate {
	if of == 0 {
		return Estimate{High: million}
	}
	n := float64(of)
	p := float64(yes) / n
	middle := p + float64(z95*z95/(2*n))
	half := float64(z95 * math.Sqrt(float64(p*(1-p)/n)+float64(z95*z95/(4*n*n))))
	whole := 1 + float64(z95*z95/n)
	return Estimate{Value: millionths(p), Low: millionths((middle - half) / whole), High: millionths((middle + half) / whole)}
}

const million = 1_000_000

func millionths(x float64) int64 { return int64(math.Round(float64(x * million))) }

// quantile estimates a quantile, with a confidence interval based on ranks.
func (t *Tally) quantile(part float64) Estimate {
	var all uint64
	for _, n := range t.Steps {
		all += n
	}
	if all == 0 {
		return Estimate{}
	}
	rank := float64(part * float64(all))
	half := float64(z95 * math.Sqrt(float64(rank*(1-part))))
	return Estimate{Value: t.at(rank), Low: t.at(rank - half), High: t.at(rank + half)}
}

// at returns the value at a 1-based rank.
func (t *Tally) at(rank float64) int64 {
	last, below := 0, uint64(0)
	for step, n := range t.Steps {
		if n == 0 {
			continue
		}
		last, below = step, below+n
		if float64(below) >= rank {
			break
		}
	}
	return bucketMidpoint(last)
}
