package journal

import (
	"runtime"
	"testing"
)

// Every reader of an idle room polls for new entries. When the store is busy, thousands of polls wait at once.
func TestPollingForNewEntriesAllocatesLittleMemory(t *testing.T) {
	j := open(t, Config{})
	seq := mustAppend(t, j, "quiet", entry("hello"))
	stamp := follow(t, j, "quiet", 1)[0].Stamp
	const polls = 100
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for range polls {
		if page, more, err := j.page(t.Context(), "quiet", seq, stamp); err != nil || more || len(page) > 0 {
			t.Fatalf("got %v, %v, %v", page, more, err)
		}
	}
	runtime.ReadMemStats(&after)
	if each := (after.TotalAlloc - before.TotalAlloc) / polls; each > 100_000 {
		t.Errorf("a poll allocates %d bytes", each)
	}
}
