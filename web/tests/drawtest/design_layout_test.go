package drawtest

import (
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
	"quorumlab/web/tests/internal/testkit"
)

func TestTheCanvasLaysOutANewsFeedWithoutOverlaps(t *testing.T) {
	prereq.Require(t, prereq.NodeModules)
	testinput.Files(t, "../../node_modules/@dagrejs")
	if out := string(testkit.Node(t, "design-layout.ts")); out != "checked\n" {
		t.Error(out)
	}
}
