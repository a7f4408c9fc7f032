package bigtable

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsAMemtableRecoveredFromTheLog(t *testing.T) {
	const crash = "cluster bigtable latency=10ms seed=1\ncommand c1 write apple color green\nrun 1s\ncrash s2\n"
	s := stagetest.Text(t, &Protocol, crash+"run 6s")
	stagetest.Shows(t, s, "m1", "before m[committed] s2, silent[doubt]")
	stagetest.Shows(t, s, "g1", "commit log of s2 apple[committed]")
	s = stagetest.Text(t, &Protocol, crash+"run 20s")
	stagetest.Shows(t, s, "k1", "server locks s1[committed] s3[committed]")
	stagetest.Shows(t, s, "g1", "commit log of s2, sealed apple[committed]")
	stagetest.Shows(t, s, "s3", "before m: memtable apple")
}
