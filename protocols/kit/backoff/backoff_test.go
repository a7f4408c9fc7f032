package backoff

import (
	"fmt"
	"testing"

	"quorumlab/protocols/engine"
)

const ms = engine.Millisecond

func seededOut(seed uint64) *engine.Out {
	out := engine.NewOut(nil, false)
	out.Begin(engine.Stream(seed, 0, 0, 0), nil)
	return out
}

func TestBackoffGrowsUpToTheCap(t *testing.T) {
	for jitter, want := range map[string]string{
		None:        "[0ms 0ms 0ms 0ms 0ms]",
		Exponential: "[10ms 20ms 40ms 50ms 50ms]",
		Equal:       "[5ms..10ms 10ms..20ms 20ms..40ms 25ms..50ms 25ms..50ms]",
		Full:        "[0ms..10ms 0ms..20ms 0ms..40ms 0ms..50ms 0ms..50ms]",
		GRPC:        "[8ms..12ms 16ms..24ms 32ms..48ms 40ms..60ms 40ms..60ms]",
	} {
		var p Pauses
		var got []engine.Dist
		for range 5 {
			got = append(got, p.Next(Rules{Jitter: jitter, First: 10 * ms, Cap: 50 * ms}, nil))
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s: got %v, expected %s", jitter, got, want)
		}
	}
}

func TestADecorrelatedBackoffIsAtMostThreeTimesThePreviousOne(t *testing.T) {
	out := seededOut(1)
	r := Rules{Jitter: Decorrelated, First: 5 * ms, Cap: 2 * engine.Second}
	capped := 0
	for range 1000 {
		var p Pauses
		for last := r.First; p.Made < 10; last = p.Last {
			d := p.Next(r, out)
			if d != engine.Exactly(p.Last) || p.Last < r.First || p.Last > min(3*last, r.Cap) {
				t.Fatalf("%v after %v", d, last)
			}
			if p.Last == r.Cap {
				capped++
			}
		}
	}
	if capped == 0 {
		t.Error("no backoff reached the cap")
	}
}
