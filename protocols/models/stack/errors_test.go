package stack

import (
	"strings"
	"testing"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster stack app=7", "line 1, column 15: cluster: "},
		{"cluster stack app=0", "line 1, column 15: cluster: "},
		{"cluster stack copies=both", "line 1, column 15: cluster: copies: expected one of async or sync, not both"},
		{"cluster stack takeover=30", "line 1, column 15: cluster: takeover: expected a duration such as 50ms or 3s, not"},
		{"cluster stack app-price=-1", "line 1, column 15: cluster: app-price: expected at least 0, not "},
		{"cluster stack app-work=2h", "line 1, column 15: cluster: app-work: expected at most 1h, not 2h"},
		{"cluster stack\ncommand c1 order bed", "line 2, column 18: command: order: item: expected one of chair, lamp, sofa or table, not bed"},
		{"cluster stack\ncommand s1 order chair", "line 2: command: s1 does not accept commands; try c1"},
		{"cluster stack\nexpect lost chair", "line 2, column "},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.80q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
