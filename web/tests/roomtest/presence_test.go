package roomtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestPinsBadgesAndTheirWording(t *testing.T) {
	if mismatches := testkit.Node(t, "presence.ts"); len(mismatches) > 0 {
		t.Errorf("%s", mismatches)
	}
}
