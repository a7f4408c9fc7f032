package guest

import (
	"math"
	"slices"
)

// How far a display stays behind the log, in µs.
const (
	lagMin, lagMax = 120_000, 400_000
	lagSlack       = 110_000 // between two ticks nothing is heard
	lagRise        = 20_000  // a frame
	lagFall        = 0.99    // a frame
)

// A clock is what a display goes by: the log's own, as far as it is known to be complete, read a little late, so that frames which
// take longer than others don't let the picture stand still.
type clock struct {
	h    int64      // the log is complete up to then, µs since 1970
	late [256]int64 // by how much the last frames were younger on our clock
	n    int        // of all frames
	lag  float64
}

// hear takes the h of a frame that has come now, on our clock.
func (c *clock) hear(h, now int64) {
	c.h = max(c.h, h)
	c.late[c.n%len(c.late)] = now - h
	c.n++
	last := slices.Sorted(slices.Values(c.late[:min(c.n, len(c.late))]))
	want := float64(last[(len(last)-1)*98/100] - last[0] + lagSlack)
	c.lag = math.Min(math.Max(want, c.lag*lagFall), c.lag+lagRise)
	c.lag = math.Min(math.Max(c.lag, lagMin), lagMax)
}

// leapt forgets what is known of the log's clock: it has been set back.
func (c *clock) leapt(t int64) { *c = clock{h: t} }

// shows is the moment of the log's clock that a display has come to.
func (c *clock) shows(now int64) int64 {
	if c.n == 0 {
		return c.h
	}
	return min(c.h, now-slices.Min(c.late[:min(c.n, len(c.late))])-int64(c.lag))
}
