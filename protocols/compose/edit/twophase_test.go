package edit

import (
	"strings"
	"testing"
)

func TestTwoPhaseCommitIsOfferedAndSurvivesARemoval(t *testing.T) {
	text := applyAll(t, `system seed=1
part a transactions
part b transactions max-prepared-transactions=0
service api
  on order
    call a insert key=$id value=x
    call b insert key=$id value=x
visitors people
  on order
    ask api order
run 1s
`, "connect api b two-phase", "connect api b two-phase-recovery")
	if !strings.Contains(text, "transaction a b recovery=true\n") || strings.Count(text, "max-prepared-transactions=10") != 2 {
		t.Fatal(text)
	}
	for gesture, want := range map[string]string{"remove a": "b", "remove b": "a", "disconnect api a": "b", "disconnect api b": "a"} {
		if got := applyAll(t, text, gesture); !strings.Contains(got, "transaction "+want+"\n") {
			t.Errorf("%s:\n%s", gesture, got)
		}
	}
}
