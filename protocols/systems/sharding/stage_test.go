package sharding

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
)

func TestTheStageShowsTheShardMapAndALockedKey(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/sum-waits.txt", 170*engine.Millisecond)
	stagetest.Shows(t, s, "r1", "by key range", "n1[committed] before acc/n")
	stagetest.Shows(t, s, "n1", "acc/ann=50[doubt]")
	stagetest.Shows(t, s, "n2", "acc/zoe=50[committed]")
}

func TestTheStageShowsAHotShard(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/famous-key.txt", -1)
	stagetest.Shows(t, s, "n8", "Shard hot")
	stagetest.Shows(t, s, "@load", "n8[committed] 43 53%[doubt] 14336–16383")
}

func TestTheStageCountsTheKeysThatMovedToANewShard(t *testing.T) {
	s := stagetest.File(t, &Protocol, "scenarios/eleventh-on-the-ring.txt", -1)
	stagetest.Shows(t, s, "r1", "keys moved 24 of 300")
	if c := stagetest.Card(t, s, "n11"); c.StatusText != "24 keys" || len(c.Tokens) != 100 {
		t.Errorf("the new shard has %s and %d tokens", c.StatusText, len(c.Tokens))
	}
}
