package cause_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/cause"
	"quorumlab/protocols/internal/stagetest"
	singlecopy "quorumlab/protocols/models/single-copy"
)

// In this sandbox a request takes 100 ms. The faults come at 2.2 s, c2 reads at 2.7 s, and c1 writes at 4 s.
func TestOnlyARunningClientWaits(t *testing.T) {
	const ms = engine.Millisecond
	for _, c := range []struct {
		actions []string // 3 s apart
		failing bool
		slowest engine.Duration
	}{
		{[]string{"pause n1"}, true, 2500 * ms},
		{[]string{"pause n1", "resume n1"}, false, 2550 * ms},
		{[]string{"crash c2"}, false, 100 * ms},
		{[]string{"crash c2", "restart c2"}, false, 100 * ms},
		{[]string{"pause c2"}, false, 100 * ms},
		{[]string{"pause c2", "resume c2"}, false, 100 * ms},
	} {
		rec := stagetest.Sandbox(t, &singlecopy.Protocol, "")
		for _, line := range c.actions {
			stagetest.Press(t, rec, engine.Incident{Lines: func(*engine.Snapshot) []string { return []string{line} }}, 3*engine.Second)
		}
		got := cause.Service(&stagetest.Answer(rec).Snapshot, engine.Second, nil)
		if got.Failing != c.failing || got.Slowest != c.slowest {
			t.Errorf("%v: failing is %v, and the slowest took %v; want %v and %v", c.actions, got.Failing, got.Slowest, c.failing, c.slowest)
		}
	}
}
