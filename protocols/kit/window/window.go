// Package window is a rolling window of event counts, by kind, in buckets. It is a building block for engines. It does not read the clock:
// an engine's timer advances it, so the model checker can advance it at any point.
//
//	n.health = window.New(20, kinds) // 10 s in buckets of 500 ms
//	n.health.Add(failure)            // for each event
//	n.health.Turn()                  // every 500 ms; then read the sums
package window

// A Window holds a fixed number of completed buckets and the current one. It is plain data, and windows with equal counts are equal states,
// however often they have advanced.
type Window struct {
	kinds  int
	counts []int // by bucket and then kind, oldest bucket first; the last bucket is the current one
}

// New returns an empty window with the given number of completed buckets, for kinds from 0 to kinds−1.
func New(buckets, kinds int) Window {
	return Window{kinds, make([]int, (buckets+1)*kinds)}
}

// Add counts one event in the current bucket.
func (w *Window) Add(kind int) { w.counts[len(w.counts)-w.kinds+kind]++ }

// Turn completes the current bucket and discards the oldest.
func (w *Window) Turn() {
	copy(w.counts, w.counts[w.kinds:])
	clear(w.counts[len(w.counts)-w.kinds:])
}

// Sum returns the total for one kind over the completed buckets.
func (w *Window) Sum(kind int) (sum int) {
	for i := kind; i < len(w.counts)-w.kinds; i += w.kinds {
		sum += w.counts[i]
	}
	return sum
}

// Clear resets all counts.
func (w *Window) Clear() { clear(w.counts) }

// Buckets returns each bucket's counts by kind, oldest first and the current bucket last. The caller must not modify them.
func (w *Window) Buckets() (buckets [][]int) {
	for at := 0; at < len(w.counts); at += w.kinds {
		buckets = append(buckets, w.counts[at:at+w.kinds])
	}
	return buckets
}
