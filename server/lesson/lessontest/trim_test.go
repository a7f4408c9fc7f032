package lessontest

import (
	"fmt"
	"strings"
	"testing"
)

func TestUnknownCountersAndCardsAreRejectedWithTheValidNames(t *testing.T) {
	for keys, want := range map[string][]string{
		"counters: [Failover time]\nhide: [Logs, legend, n2, Logs/grid]": nil,
		"counters: [Failover]":          {"counters: expected one of", "Failover time", "not Failover"},
		"counters: []\nhide: [Log]":     {"hide: expected one of", "Logs", "legend", "not Log"},
		"counters: []\nhide: [n2/grid]": {"not n2/grid"},
	} {
		for _, block := range []string{"```figure\n", "```challenge\n"} {
			problems := Runs(sample(t, "lesson.md", block, block+keys+"\n"), lookup)
			if len(problems) != min(1, len(want)) {
				t.Errorf("%s: got %v", block+keys, problems)
			}
			for _, part := range want {
				if !strings.Contains(fmt.Sprint(problems), part) {
					t.Errorf("%s: got %v, which lacks %q", block+keys, problems, part)
				}
			}
		}
	}
}
