package handintest

import (
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheTeachersKeysDeadlinesAndColumn(t *testing.T) {
	t.Setenv("TZ", "America/New_York")
	if got := strings.TrimSpace(string(testkit.Node(t, "teacher.ts"))); got != "14 checks" {
		t.Error(got)
	}
}
