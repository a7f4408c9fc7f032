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

func TestAShardCountsTheKeysThatItHasNoRoomFor(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster sharding\nload c1 put key=K% value=1 think=1ms count=4\nrun 1s\n")
	stagetest.Shows(t, s, "n2", "Shard 4 keys", "K1=1[committed] K2=1[committed] K4=1[committed] +1 more")
}

func TestAShardIsHotOnlyWhileItHasTheRequestedKeys(t *testing.T) {
	const (
		filled = "cluster sharding by=ring points=1 shard=4 client=1 latency=2ms work=0ms\n" +
			"load c1 put key=img% value=1 think=1ms count=100\nrun 1s\n"
		rebalanced = filled + "add shard\nrun 10ms\ncommand r1 rebalance\nrun 1s\n"
	)
	stagetest.Shows(t, stagetest.Text(t, &Protocol, filled), "n1", "Shard hot")
	stagetest.Shows(t, stagetest.Text(t, &Protocol, rebalanced), "n1", "Shard 4 keys")
	const reads = "load c1 get key=img% think=1ms count=100\nrun 1s\n"
	stagetest.Shows(t, stagetest.Text(t, &Protocol, rebalanced+reads+reads), "n5", "Shard hot")
}
