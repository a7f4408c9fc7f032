package drawtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheTimelineScalesAndSnapsIncidents(t *testing.T) {
	if out := string(testkit.Node(t, "design-timeline.ts")); out != "checked\n" {
		t.Error(out)
	}
}
