package rpc

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster rpc queue=-1", "line 1, column 13: cluster: queue: expected at least 0, not -1"},
		{"cluster rpc service=2 deadline=-1s", "line 1, column 23: cluster: deadline: expected at least 0ms, not -1s"},
		{"cluster rpc tries=6", "line 1, column 13: cluster: tries: expected at most 5, not 6"},
		{"cluster rpc takes=5", "line 1, column 13: cluster: takes: expected a duration such as 50ms or 3s, not"},
		{"cluster rpc takes=2h", "line 1, column 13: cluster: takes: expected at most 1h, not 2h"},
		{"cluster rpc keys=tape", "line 1, column 13: cluster: keys: expected one of none, memory or disk, not tape"},
		{"cluster rpc backoff=1s", "line 1, column 13: cluster: backoff: expected the initial and maximum backoff, such as 100ms..1s, not 1s"},
		{"cluster rpc backoff=1s..10ms", "line 1, column 13: cluster: backoff: expected backoffs from 0ms to 1h with the shorter one first, not 1s..10ms"},
		{"cluster rpc patience=1s", "line 1, column 13: cluster: "},
		{"cluster rpc\ncommand n1 fail share=20", "line 2, column 17: command: fail: share: expected a percentage such as 10% or 0.25%, not 20"},
		{"cluster rpc\ncommand n1 fail share=20% as=DOWN", "line 2, column 27: command: fail: as: expected one of UNAVAILABLE, RESOURCE_EXHAUSTED or ABORTED, not DOWN"},
		{"cluster rpc\ncommand c1 charge card=visa price=-4", "line 2, column 29: command: charge: price: expected at least 1, not -4"},
	} {
		_, err := scenario.Parse(c.text, func(string) *engine.Protocol { return &Protocol })
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
