package window

import (
	"fmt"
	"testing"
)

func TestABucketCountsFromCompletionUntilItLeavesTheWindow(t *testing.T) {
	w := New(3, 2)
	w.Add(1)
	w.Add(1)
	var sums []int
	for range 5 {
		sums = append(sums, w.Sum(1))
		w.Turn()
		w.Add(0)
	}
	if got := fmt.Sprint(sums, w.Sum(0), w.Buckets()); got != "[0 2 2 2 0] 3 [[1 0] [1 0] [1 0] [1 0]]" {
		t.Errorf("got %s", got)
	}
	w.Clear()
	if w.Sum(0) != 0 || len(w.Buckets()) != 4 {
		t.Errorf("expected four empty buckets, got %v", w.Buckets())
	}
}
