package exercise_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/compose/inspect"
)

func savedDesign(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile("testdata/designs/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func breakTitled(t *testing.T, text, words string) exercise.Break {
	t.Helper()
	all, err := exercise.Breaks(text)
	i := slices.IndexFunc(all, func(b exercise.Break) bool { return strings.Contains(b.Title, words) })
	if i < 0 {
		t.Fatalf("no fault %q (%v)", words, err)
	}
	return all[i]
}

func TestAnIncidentHarmsTheRequestsThatItsDesignNames(t *testing.T) {
	for name, want := range map[string]string{"rooms-lock-pause": "dropped-writes o63 o245 o309", "profile-cut": "stale o418 o440"} {
		counts := verdictOf(t, savedDesign(t, name)).Counts
		worst := counts[slices.IndexFunc(counts, func(c inspect.Count) bool { return c.IDs != nil })]
		if got := worst.Name + " " + strings.Join(worst.IDs, " "); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}

func TestBreaksFindWhatThoseIncidentsShow(t *testing.T) {
	uncached := strings.Replace(savedDesign(t, "profile-inval"), "call cache set key=$key value=$it ttl=20s noreply=true", "work 1ms", 1)
	for _, c := range []struct{ text, fault, want string }{
		{savedDesign(t, "rooms-lock"), "holding a lock", "dropped-writes"},
		{savedDesign(t, "profile-inval"), "cache is unreachable", "stale"},
		{savedDesign(t, "profile-inval"), "cache stalls", "stale"}, // only once the cache is warm
		{uncached, "cache is unreachable", ""},
	} {
		if got := harmOfBreak(t, breakTitled(t, c.text, c.fault)); got != c.want {
			t.Errorf("%s: got %q, want %q", c.fault, got, c.want)
		}
	}
}

func TestMomentsLieWithinTheLoad(t *testing.T) {
	const design = "system\nservice api\n  on a\n    work 1ms\nvisitors people\n  on a\n    ask api a\n%s\n"
	for timeline, want := range map[string]string{
		"at 5s load people.1 visit a every=1s until=25s\nrun 1m":                                               "[5 10 20]",
		"at 2s load people.1 visit a every=1s count=8\nrun 1m":                                                 "[2 4 8]",
		"at 2s load people.1 visit a every=1s until=1h\nrun 4s":                                                "[2 3 5]",
		"at 1s load people.1 visit a every=1s count=1\nat 5s load people.1 visit a every=1s until=9s\nrun 10s": "[1 3 7]",
		"at 1s command people.1 visit a\nrun 1s":                                                               "[0]",
	} {
		var seconds []float64
		for _, moment := range breakTitled(t, fmt.Sprintf(design, timeline), "api").Moments {
			seconds = append(seconds, float64(moment)/1e6)
		}
		if got := fmt.Sprint(seconds); got != want {
			t.Errorf("%s: got %s, want %s", timeline, got, want)
		}
	}
}
