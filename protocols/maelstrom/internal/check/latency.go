package check

import (
	"slices"
	"time"
)

// latency returns the stable latencies, or nil if no value is stable. A value is stable if the last read has it, and
// its latency is the time from when it was known until the last read without it began, in whole milliseconds.
func (s *set) latency() *Latency {
	var latencies []time.Duration
	for _, e := range s.elements {
		if e.lastPresent <= e.lastAbsent {
			continue
		}
		var stable time.Duration
		if e.lastAbsent != never {
			stable = s.reads[e.lastAbsent].Call + 1
		}
		latencies = append(latencies, max(0, stable-e.known).Truncate(time.Millisecond))
	}
	if len(latencies) == 0 {
		return nil
	}
	slices.Sort(latencies)
	return &Latency{Median: latencies[len(latencies)/2], Max: latencies[len(latencies)-1]}
}
