package envoy

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsAFailingHostThatCannotBeEjected(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster envoy lb=round-robin check=none seed=1\ncommand n2 fail\nload c1 get every=10ms\nrun 1s\ncommand n5 fail\nrun 2s")
	stagetest.Shows(t, s, "p1", "healthy hosts 9 of 10", "ejected 1 of 1 allowed")
	stagetest.Shows(t, s, "n2", "Host 5xx, ejected")
	stagetest.Shows(t, s, "n5", "Host returns 5xx")
	if !stagetest.Card(t, s, "n2").Excluded || stagetest.Card(t, s, "n5").Excluded {
		t.Error("expected n2 to be out of rotation, and n5 to be in it")
	}
}
