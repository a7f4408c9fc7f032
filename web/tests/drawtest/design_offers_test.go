package drawtest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestABoxsOffersAreGroupedByArrowWithTheLikeliestFirst(t *testing.T) {
	const want = "worker db: write claim\napi db: write claim read\ndb worker: feed\nworker api: ask\n"
	if out := string(testkit.Node(t, "design-offers.ts")); out != want {
		t.Errorf("got\n%swant\n%s", out, want)
	}
}
