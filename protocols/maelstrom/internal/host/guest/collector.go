package guest

import (
	"math"
	"runtime/debug"
	"runtime/metrics"
)

// A collector runs Go's garbage collector at moments when no guest code runs. Guest code can't be preempted, so an automatic
// collection during a busy loop would stop all goroutines forever, including the one that ends this process when its parent is gone.
type collector struct {
	heap [1]metrics.Sample
	goal uint64 // the size of the heap, in bytes, at which to collect
	debt int    // a guess at the bytes allocated since the last check
}

// takeOver turns off automatic collection, for the whole process.
func (c *collector) takeOver() {
	debug.SetGCPercent(-1)
	debug.SetMemoryLimit(math.MaxInt64)
	c.heap[0].Name = "/memory/classes/heap/objects:bytes"
	c.collect()
}

// poll is a cheap check, for work that may have allocated about size bytes.
func (c *collector) poll(size int) {
	const perCall, interval = 1 << 10, 1 << 20
	c.debt += perCall + min(size, interval)
	if c.debt >= interval {
		c.check()
	}
}

// check collects if the heap has reached the goal.
func (c *collector) check() {
	c.debt = 0
	if c.heapSize() >= c.goal {
		c.collect()
	}
}

func (c *collector) collect() {
	const headroom = 32 << 20
	debug.FreeOSMemory()
	live := c.heapSize()
	c.goal = live + max(headroom, live/2)
}

func (c *collector) heapSize() uint64 {
	metrics.Read(c.heap[:])
	return c.heap[0].Value.Uint64()
}
