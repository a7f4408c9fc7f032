package serve

import (
	"runtime"
	"runtime/debug"
)

const (
	smallHeap  = 56 << 20 // bytes that a heap may grow to between collections, however little of it is live
	percentMax = 300      // bounds the growth within one long request, during which the pace is not adjusted
)

// Paced returns handle with fewer collections while the heap is small. A low GOGC limits the peak of a large heap, but
// makes a small one pay for dozens of collections that save little. Above smallHeap, GOGC applies unchanged.
func Paced(handle func(request []byte) []byte) func(request []byte) []byte {
	least := debug.SetGCPercent(percentMax)
	percent := percentMax
	var stats runtime.MemStats
	return func(request []byte) []byte {
		runtime.ReadMemStats(&stats)
		live := stats.NextGC * 100 / uint64(100+percent)
		percent = max(least, percentFor(live))
		debug.SetGCPercent(percent)
		return handle(request)
	}
}

// percentFor returns the GOGC at which a heap with so many live bytes is next collected at smallHeap. It is negative for a
// larger heap.
func percentFor(live uint64) int { return min(percentMax, int(smallHeap*100/max(1, live))-100) }
