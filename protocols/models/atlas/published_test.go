package atlas

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

// normalized records one node's values, keyed by the second of each report, and returns the first four steps.
func normalized(p Params, gauge bool, values map[int]Number) []Number {
	s := store{Step: 60_000, Last: map[engine.NodeID]int64{}}
	for at := range 600 {
		if v, ok := values[at]; ok {
			s.Now = engine.Time(at) * engine.Time(engine.Second)
			s.record(&Publish{Node: engine.ID('i', 1), At: s.Now, Metrics: []Metric{{Gauge: gauge, Value: v * one}}}, &p)
		}
	}
	var steps []Number
	for step := range int64(4) {
		steps = append(steps, s.Series[0].value(step, s.Step))
	}
	return steps
}

// The numbers come from "Normalization" in the Atlas documentation.
func TestValuesAreNormalizedAsPublished(t *testing.T) {
	p := defaults()
	for _, c := range []struct {
		name  string
		gauge bool
		in    map[int]Number
		want  []Number // one value per step, starting at step 0
	}{
		{"rates at half past", false, map[int]Number{30: 4, 90: 2, 150: 8, 210: 6}, []Number{3 * one, 5 * one, 7 * one}},
		{"gauges at half past", true, map[int]Number{30: 4, 90: 2, 150: 8, 210: 6}, []Number{4 * one, 2 * one, 8 * one}},
		{"a first rate", false, map[int]Number{90: 2, 150: 8}, []Number{one, 5 * one, 4 * one}},
		{"six rates in a step", false, map[int]Number{60: 0, 70: 1, 80: 5, 90: 90, 100: 5, 110: 4, 120: 2}, []Number{0, 17_833_333}},
		{"six gauges in a step", true, map[int]Number{61: 1, 71: 5, 81: 90, 91: 5, 101: 4, 111: 2}, []Number{noData, 2 * one}},
	} {
		if got := normalized(p, c.gauge, c.in); !slices.Equal(got[:len(c.want)], c.want) {
			t.Errorf("%s: got %v, the published value is %v", c.name, got, c.want)
		}
	}
}

// The expected boundaries come from the comments in Spectator's PercentileBuckets, which has 276 buckets.
func TestBucketsAreAsPublished(t *testing.T) {
	var got []int64
	for i := range 24 {
		got = append(got, bucketValue(i))
	}
	if want := []int64{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 16, 21, 26, 31, 36, 41, 46, 51, 56, 64}; !slices.Equal(got, want) {
		t.Errorf("got %v, the published value is %v", got, want)
	}
	for i := 1; i < bucketCount; i++ {
		if bucketValue(i) <= bucketValue(i-1) {
			t.Errorf("bucket %d ends at %d, but the previous bucket ends at %d", i, bucketValue(i), bucketValue(i-1))
		}
		if at, ok := parseBucketTag(bucketTag(i)); !ok || at != i {
			t.Errorf("bucket %d has the tag %s, which is bucket %d", i, bucketTag(i), at)
		}
	}
	for _, v := range []int64{0, 1, 4, 5, 16, 20, 21, 1000, 100_000_000, 900_000_000, 1 << 62} {
		if b := bucketOf(v); v >= bucketValue(b) || b > 1 && v < bucketValue(b-2) {
			t.Errorf("%d ns is in bucket %d, which ends at %d", v, b, bucketValue(b))
		}
	}
}

// The table comes from the :rolling-count documentation.
func TestARollingCountIsAsPublished(t *testing.T) {
	in, want := []Number{0, 1, -1, noData, 0, 1, 1, 1, 1, 0}, []Number{0, 1, 2, 2, 1, 1, 2, 3, 3, 2}
	l := empty()
	for i, v := range in {
		if v != noData {
			v *= one
		}
		l.Values[retainedSteps-len(in)+i] = v
	}
	s := stack{items: []item{{kind: aLine, lines: []line{l}}, {kind: aWord, word: "3"}}}
	if err := s.rollingCount(); err != nil {
		t.Fatal(err)
	}
	for i, n := range want {
		if got := s.items[0].lines[0].Values[retainedSteps-len(in)+i]; got != n*one {
			t.Errorf("after %d values: %v, the published value is %d", i+1, got, n)
		}
	}
}
