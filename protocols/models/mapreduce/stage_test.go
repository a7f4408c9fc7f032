package mapreduce

import (
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

func TestStageShowsMapOutputLostWithItsWorker(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster mapreduce backups=false seed=1\ncommand m1 run\nrun 1950ms\ncrash w6\nrun 550ms\n")
	stagetest.Shows(t, s, "w6", "map output M6[lost] M7[lost]")
	stagetest.Shows(t, s, "w2", "Worker shuffle 3")
	stagetest.Shows(t, s, "m1", "Master job 1: reducing", "reduce tasks w6 w5 w2 w4")
}
