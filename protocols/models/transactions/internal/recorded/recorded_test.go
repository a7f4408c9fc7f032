package recorded

import (
	"flag"
	"slices"
	"strings"
	"testing"
)

var (
	recording   = flag.String("recording", "", "replay this file from the recorder too")
	differences = flag.Int("differences", 20, "runs that differ to log, per set")
)

// A tally counts runs.
type tally struct {
	Runs, Agree int
	OutOfOrder  int // agree only if some race goes to a session that had not waited longest

	// What happened on the server.
	Blocking, Deadlock, WriteConflict, SSIFailure int
	LockNotAvailable, Crash                       int

	// Of the runs that agree.
	Unserializable, WithReinsert int // no serial order explains them; and they insert a deleted key again
	Flagged                      int // the checker finds an anomaly, which may have left no trace in the values
}

func count(n *int, condition bool) {
	if condition {
		*n++
	}
}

func (r run) has(text string) bool {
	return slices.ContainsFunc(r.steps, func(s step) bool {
		return slices.ContainsFunc(s.responses, func(r response) bool { return strings.Contains(r.text, text) })
	})
}

func (r run) crashes() bool {
	return slices.ContainsFunc(r.steps, func(s step) bool { return s.event == crash })
}

// check replays runs on the model, and holds the anomaly checker to the serial oracle. It logs the first runs that differ.
func check(t *testing.T, runs []run) (n tally) {
	for _, r := range runs {
		n.Runs++
		count(&n.Blocking, slices.ContainsFunc(r.steps, func(s step) bool { return s.event == "" && s.responses == nil }))
		count(&n.LockNotAvailable, r.has("55P03"))
		count(&n.Crash, r.crashes())
		count(&n.Deadlock, r.has("40P01"))
		count(&n.WriteConflict, r.has("due to concurrent"))
		count(&n.SSIFailure, r.has("due to read/write"))
		p, err := reproduce(r)
		if err != nil {
			if n.Runs-n.Agree <= *differences {
				t.Log(err)
			}
			continue
		}
		n.Agree++
		count(&n.OutOfOrder, !p.inOrder())
		count(&n.Flagged, p.graph.Total > 0)
		if v := p.graph.Violation; v.Kind != 0 {
			t.Errorf("%vPostgreSQL allowed this, but the checker says that the levels forbid %s: %s", r, v.Title(), v.Witness())
		}
		if !r.scripted && !r.crashes() && !r.serializable() {
			n.Unserializable++
			count(&n.WithReinsert, r.reinserts())
			if p.graph.Total == 0 {
				t.Errorf("%vno serial order explains this, but the checker finds no anomaly", r)
			}
		}
	}
	if t.Logf("%+v", n); n.Runs == 0 || n.Agree*1000 < n.Runs*998 {
		t.Errorf("the model agrees with PostgreSQL on %d of %d runs, which is less than 99.8%%", n.Agree, n.Runs)
	}
	return n
}

// No rule of the model was fitted to this set. If you change a rule to fit a run in it, record it again with new
// seeds, and update the figures in web/docs/contributors/real-programs.md.
func TestFreshSet(t *testing.T) {
	t.Parallel()
	want := tally{Runs: 5000, Agree: 5000, OutOfOrder: 16, Blocking: 1656, Deadlock: 117, WriteConflict: 1094, SSIFailure: 343,
		Unserializable: 335, WithReinsert: 35, Flagged: 377}
	if got := check(t, read(t, "testdata/fresh.txt.gz")); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// This set adds LIMIT, SKIP LOCKED, ON CONFLICT and RETURNING. As with the fresh set, no rule was fitted to it.
func TestOutboxSet(t *testing.T) {
	t.Parallel()
	want := tally{Runs: 2000, Agree: 2000, OutOfOrder: 22, Blocking: 897, Deadlock: 70, WriteConflict: 553, SSIFailure: 200,
		Unserializable: 86, WithReinsert: 1, Flagged: 123}
	if got := check(t, read(t, "testdata/outbox.txt.gz")); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// The model's rules were fitted to this set.
func TestTuningSet(t *testing.T) {
	t.Parallel()
	want := tally{Runs: 6300, Agree: 6300, OutOfOrder: 12, Blocking: 1760, Deadlock: 109, WriteConflict: 1242, SSIFailure: 540,
		Unserializable: 293, WithReinsert: 24, Flagged: 307}
	if got := check(t, readTuning(t, "testdata/tuning.txt.gz")); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

// These are the first 500 runs of each workload's fresh batch. As with the fresh set, no rule was fitted to them.
func TestWorkloads(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"tables", "key-updates", "xmin-xmax", "row-locks", "savepoints", "lock-timeout", "prepared", "mixed"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			if got := check(t, read(t, "testdata/"+name+".txt.bz2")); got.Runs != 500 {
				t.Errorf("got %d runs, want 500", got.Runs)
			}
		})
	}
}

// These runs have what the workloads seldom or never do, such as concurrent DDL. To add one, append its statements to the
// decompressed file, and record that with -script.
func TestScriptedSet(t *testing.T) {
	t.Parallel()
	check(t, read(t, "testdata/scripted.txt.gz"))
}

func TestNewRecording(t *testing.T) {
	if *recording == "" {
		t.Skip("needs -recording; make interleavings records one and runs this test")
	}
	check(t, read(t, *recording))
}
