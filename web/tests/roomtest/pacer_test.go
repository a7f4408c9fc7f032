package roomtest

import (
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAPaceIsWrittenInWholeSpansThatTheLogAccepts(t *testing.T) {
	const want = `[[2001,200,87999,500],[4,1],[1500000000,250,1500000001,250]]`
	if got := strings.TrimSpace(string(testkit.Node(t, "pacer.ts"))); got != want {
		t.Errorf("the spans are %s, want %s", got, want)
	}
}
