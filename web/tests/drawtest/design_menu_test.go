package drawtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheConnectionMenuHidesNeitherOfItsBoxes(t *testing.T) {
	t.Parallel()
	if out := string(testkit.Node(t, "design-menu.ts")); out != "checked\n" {
		t.Error(out)
	}
}
