// Package pace sets how often the modules that run systems collect garbage. It is not part of package serve, because
// runtime/debug would add 30 kB to the download of each small module.
package pace

import (
	"runtime"
	"runtime/debug"
)

const (
	headroom   = 30 << 20 // bytes that may be allocated between two collections, even if GOGC allows fewer
	percentMax = 300      // keeps a tiny heap tiny, and bounds the growth within one request, during which the pace is fixed
)

// Handler returns handle with a minimum of allocation between collections. A low GOGC limits the peak of a large heap, but makes
// a smaller one pay for dozens of collections that each free little. GOGC applies unchanged where it allows more.
func Handler(handle func(request []byte) []byte) func(request []byte) []byte {
	gogc := debug.SetGCPercent(percentMax)
	percent := percentMax
	var stats runtime.MemStats
	return func(request []byte) []byte {
		runtime.ReadMemStats(&stats)
		live := max(1, stats.NextGC*100/uint64(100+percent))
		percent = max(gogc, min(percentMax, int(headroom*100/live)))
		debug.SetGCPercent(percent)
		return handle(request)
	}
}
