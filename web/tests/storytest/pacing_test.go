package storytest

import (
	"encoding/json"
	"math"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// A stretch is a period that plays at one speed. From and To are virtual µs, and Ms is real time.
type stretch struct {
	Chapter      int
	From, To, Ms float64
	Wait         bool
}

type run struct {
	Stretches []stretch
	Error     float64
}

func paced(t *testing.T) map[string]run {
	t.Helper()
	var runs map[string]run
	if err := json.Unmarshal(testkit.Node(t, "pacing.ts"), &runs); err != nil {
		t.Fatal(err)
	}
	return runs
}

func TestPacing(t *testing.T) {
	runs := paced(t)

	t.Run("the stretches cover the run", func(t *testing.T) {
		for name, end := range map[string]float64{"burst": 9.1e6, "quiet": 5e6, "talkative": 5e6, "neverIdle": 60e6, "simultaneous": 1e6} {
			at := 0.0
			for _, s := range runs[name].Stretches {
				if s.From != at || s.To <= s.From || s.Ms <= 0 {
					t.Errorf("%s: %+v follows time %v", name, s, at)
				}
				at = s.To
			}
			if at != end || runs[name].Error > 0.01 {
				t.Errorf("%s: ends at %v with a round-trip error of %v µs, want %v and none", name, at, runs[name].Error, end)
			}
		}
	})

	t.Run("a key event lingers for 2 s, in slow motion", func(t *testing.T) {
		chapter := -1
		for _, s := range runs["burst"].Stretches {
			if flight := 5000 * s.Ms / (s.To - s.From); s.Chapter != chapter && (s.Ms != 2000 || flight < 400) {
				t.Errorf("chapter %d begins with %v ms in which a message takes %v ms", s.Chapter, s.Ms, flight)
			}
			chapter = s.Chapter
		}
		if chapter != 3 {
			t.Errorf("the last chapter is %d, want 3", chapter)
		}
	})

	t.Run("only idle time is skipped", func(t *testing.T) {
		for name, want := range map[string]float64{"burst": 8.945e6, "quiet": 0, "talkative": 0, "neverIdle": 0} {
			skipped := 0.0
			for _, s := range runs[name].Stretches {
				if s.Wait {
					skipped += s.To - s.From
				}
			}
			if skipped != want {
				t.Errorf("%s: skips %v µs, want %v", name, skipped, want)
			}
		}
	})

	t.Run("the rest of a chapter takes 3 to 6 s", func(t *testing.T) {
		for name, want := range map[string]float64{"quiet": 3000, "talkative": 6000, "neverIdle": 3000} {
			if got := runs[name].Stretches[1].Ms; math.Abs(got-want) > 1 {
				t.Errorf("%s: takes %v ms, want %v", name, got, want)
			}
		}
	})
}
