package eureka

import (
	"strings"
	"testing"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster eureka instance=21", "line 1, column 16: cluster: "},
		{"cluster eureka renewal-percent-threshold=101%", "line 1, column 16: cluster: renewal-percent-threshold: expected at most 100%, not 101%"},
		{"cluster eureka lease-duration=0s", "line 1, column 16: cluster: lease-duration: expected at least 1s, not "},
		{"cluster eureka eviction-interval=60", "line 1, column 16: cluster: eviction-interval: expected a duration such as 50ms or 3s, not"},
		{"cluster eureka\ncommand c1 lookup /service-c/instances", "line 2, column 19: command: lookup: path: expected /service-b/instances, not /service-c/instances"},
		{"cluster eureka\ncommand i1 call", "line 2, column 12: command: "},
		{"cluster eureka\nexpect listed c1", "line 2: expect: listed: expected 2 nodes"},
		{"cluster eureka\nexpect preserving c1 n1", "line 2, column "},
	} {
		_, err := scenario.Parse(c.text, scenariotest.Only(&Protocol))
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.60q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
