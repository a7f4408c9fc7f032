package practicetest

import (
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestTheBestOwnAttemptCountsInLessonsHomeworkAndPractice(t *testing.T) {
	t.Parallel()
	if got := string(testkit.Node(t, "record.ts")); got != "checked\n" {
		t.Errorf("the script did not reach its end: %s", got)
	}
}
