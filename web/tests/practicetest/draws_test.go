package practicetest

import (
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestAPracticeInterviewAsksOneNewQuestionPerTopic(t *testing.T) {
	out := testkit.Node(t, "draws.ts")
	if got := strings.TrimSpace(string(out)); got != "4004 practices" {
		t.Error(got)
	}
}
