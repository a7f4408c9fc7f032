package envoy

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	tooMany := strings.Repeat("1,", 100) + "1"
	for _, c := range []struct{ text, want string }{
		{"cluster envoy host=101", "line 1, column 15: cluster: "},
		{"cluster envoy lb=fair", "line 1, column 15: cluster: lb: expected one of round-robin, random or least-request, not fair"},
		{"cluster envoy lb=round-robin weights=5;1", "line 1, column 30: cluster: weights: expected weights from 1 to 1000, such as 5,1,1, not "},
		{"cluster envoy weights=5,0", "line 1, column 15: cluster: weights: expected weights from 1 to 1000, such as 5,1,1, not 5,0"},
		{"cluster envoy weights=1001", "line 1, column 15: cluster: weights: expected weights from 1 to 1000, such as 5,1,1, not 1001"},
		{"cluster envoy weights=" + tooMany, "line 1, column 15: cluster: weights: expected at most 100 weights, not 101"},
		{"cluster envoy interval=5", "line 1, column 15: cluster: interval: expected a duration such as 50ms or 3s, not"},
		{"cluster envoy panic=101%", "line 1, column 15: cluster: panic: expected at most 100%, not 101%"},
		{"cluster envoy takes=2h", "line 1, column 15: cluster: takes: expected at most 1h, not 2h"},
		{"cluster envoy\ncommand n1 slow by=1", "line 2, column 17: command: slow: by: expected at least 2, not 1"},
		{"cluster envoy\ncommand n1 explode", "line 2, column 12: command: "},
	} {
		_, err := scenario.Parse(c.text, func(string) *engine.Protocol { return &Protocol })
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.60q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
