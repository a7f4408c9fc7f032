package gradingtest

import (
	"os"
	"regexp"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

// Package answerkey tests the grader on the same cases.
func TestARestoredDraftHasTheOptionsThatAreGraded(t *testing.T) {
	cases, err := os.ReadFile("../../../protocols/play/answerkey/testdata/grades.json")
	if err != nil {
		t.Fatal(err)
	}
	if out := testkit.Node(t, "lesson.ts", string(cases)); !regexp.MustCompile(`^[1-9]\d* cases\n$`).Match(out) {
		t.Errorf("%s", out)
	}
}
