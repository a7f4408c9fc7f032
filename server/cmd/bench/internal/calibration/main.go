// Command calibration is the fixed workload to which the benchmarks compare the shipped modules. Like an engine, it
// allocates, looks up, sorts and encodes. It imports nothing from Quorumlab, so no change to the product affects it.
//
// After changing it, record the baselines again.
package main

import (
	"cmp"
	"slices"
	"strconv"
)

type entry struct {
	key   string
	value uint32
}

func work() (sum uint32) {
	state := uint32(1)
	for range 20 {
		byKey := map[string]*entry{}
		var entries []*entry
		for range 2000 {
			state = state*1664525 + 1013904223
			key := "k" + strconv.Itoa(int(state>>22))
			if byKey[key] == nil {
				byKey[key] = &entry{key: key}
				entries = append(entries, byKey[key])
			}
			byKey[key].value += state
		}
		slices.SortFunc(entries, func(a, b *entry) int { return cmp.Compare(a.value, b.value) })
		var text []byte
		for _, e := range entries {
			text = strconv.AppendUint(append(text, e.key...), uint64(e.value), 10)
		}
		for _, c := range text {
			sum = sum*31 + uint32(c)
		}
	}
	return sum
}
