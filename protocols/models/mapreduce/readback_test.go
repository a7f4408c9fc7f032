package mapreduce

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/readback"
	"quorumlab/protocols/internal/runtest"
	"quorumlab/protocols/sim"
)

// A jobTest follows the files that the file system receives, since no client reads them.
type jobTest struct {
	job   int
	files map[int][]Line
	open  engine.OpID // the latest job
	lost  []engine.OpID
}

func (j *jobTest) watch(_ *readback.Run, node engine.NodeID, in engine.Input, _ *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if node.Letter() == 'g' && e.LostDisk && e.Disk.Len(outputLog) == 0 {
			j.job, j.files = 0, nil
		}
	case Rename:
		if e.Job > j.job {
			j.job, j.files = e.Job, map[int][]Line{}
		}
		if e.Job == j.job {
			j.files[e.Reduce] = e.Lines
		}
	}
}

// examine compares the latest job's files with its input, if it has finished.
func (j *jobTest) examine(r *readback.Run) (surplus bool) {
	if j.open == 0 || !r.Op(j.open).Succeeded() {
		return false
	}
	left, missing := map[string]int{}, false
	for _, word := range strings.Fields(woodchuck) {
		left[word]++
	}
	for _, lines := range j.files {
		for _, l := range lines {
			left[l.Word] -= l.Times
		}
	}
	for _, n := range left {
		missing, surplus = missing || n > 0, surplus || n < 0
	}
	if missing {
		j.lost = append(j.lost, j.open)
	}
	return surplus
}

func (j *jobTest) work(r *readback.Run, round int) {
	if round == 1 {
		*j = jobTest{}
	}
	if _, up := engine.Find[*gfs](r.World.Global(), engine.ID('g', 1)); round%8 == 1 && up && (j.open == 0 || !r.Op(j.open).Open()) {
		j.examine(r)
		j.open = r.Command("m1 run")
	}
}

func (j *jobTest) readBack(r *readback.Run) readback.Answer {
	duplicated := &readback.Finding{}
	if j.examine(r) {
		duplicated.Harmed = []engine.OpID{j.open}
	}
	return readback.Answer{sim.LostWrites: {Harmed: j.lost}, sim.DuplicateWrites: duplicated}
}

func TestReadBack(t *testing.T) {
	const cluster = "cluster mapreduce worker=3 maps=4 reduces=2 "
	faults := []readback.Fault{readback.Crash, readback.Reboot, readback.Pause} // its links are reliable
	j := &jobTest{}
	readback.Check(t, readback.Suite{Protocol: &Protocol, Step: engine.Second, Settle: 30 * engine.Second, Seeds: 12,
		Clusters: []readback.Cluster{
			{Text: cluster, Faults: faults, Durable: true},
			{Text: cluster, Faults: append(faults, readback.DiskLoss, readback.DiskLoss), Victims: []string{"gfs", "worker"}, Unchecked: true},
			{Text: cluster + "adds-outputs=true", Faults: faults, Victims: []string{"worker"}, Unchecked: true},
		},
		Work: j.work, Watch: j.watch, ReadBack: j.readBack, Shows: []sim.HarmKind{sim.LostWrites, sim.DuplicateWrites}})
}

func TestLostOutputStaysCountedAfterTheNextJob(t *testing.T) {
	runtest.Passes(t, &Protocol, `cluster mapreduce seed=1
		command m1 run
		run 20s
		lose g1
		restart g1
		command m1 run text="another job"
		run 1s
		expect lost-writes = 1
		run 20s
		expect acknowledged = 2
		expect lost-writes = 1`)
}
