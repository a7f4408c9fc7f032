package roomlog

import (
	"flag"
	"testing"
)

// TestMain seeds the property tests, because some also require each kind of entry to occur often enough, which an unlucky seed misses.
// To try others, pass -rapid.seed=N, or 0 for a random one.
func TestMain(m *testing.M) {
	if err := flag.Set("rapid.seed", "1"); err != nil {
		panic(err)
	}
	m.Run()
}
