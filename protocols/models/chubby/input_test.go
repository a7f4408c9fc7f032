package chubby

import (
	"strings"
	"testing"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster chubby lock-delay=61s", "line 1, column 16: cluster: lock-delay: "},
		{"cluster chubby lease=12", "line 1, column 16: cluster: lease: expected a duration such as 50ms or 3s, not \"12\""},
		{"cluster chubby checks=all", "line 1, column 16: cluster: checks: expected one of newest, cell or none, not all"},
		{"cluster chubby nodes=6", "line 1, column 16: cluster: "},
		{"cluster chubby\ncommand c1 write", "line 2"},
		{"cluster chubby\ncommand c1 lock", "line 2, column 12: command: expected "},
		{"cluster chubby\nexpect jeopardy c1 c2", "line 2, column 20: expect: "},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
