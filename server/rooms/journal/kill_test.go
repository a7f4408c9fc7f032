package journal

import (
	"bufio"
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"os"
	"os/exec"
	"sync"
	"testing"
	"time"
)

// victimDir names the environment variable that makes the test binary a victim: a process that appends to the logs in
// that directory, and says what was acknowledged, until it is killed.
const victimDir = "QUORUMLAB_JOURNAL_VICTIM"

func pour(dir string) {
	j, err := Open(context.Background(), Config{Dir: dir, Log: slog.New(slog.NewTextHandler(os.Stderr, nil))})
	if err != nil {
		panic(err)
	}
	var authors sync.WaitGroup
	for a := range 8 {
		authors.Go(func() {
			for k := 0; ; k++ {
				e := entry("%d.%d.%d", os.Getpid(), a, k)
				if _, err := j.Append(context.Background(), "a", e); err != nil {
					panic(err)
				}
				fmt.Printf("%s\n", e)
			}
		})
	}
	authors.Wait()
}

func TestKilledAtAnyMomentNothingAcknowledgedIsLostAndNothingComesTwice(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	acknowledged := map[string]bool{}
	var before []Entry
	for range 5 {
		for _, e := range kill(t, dir, time.Duration(rand.IntN(200))*time.Millisecond) {
			acknowledged[e] = true
		}

		j := open(t, Config{Dir: dir})
		var log []Entry
		for b, err := range j.Follow(t.Context(), "a", 1) {
			if err != nil {
				t.Fatal(err)
			}
			if log = append(log, b.Entries...); !b.More {
				break
			}
		}
		j.Close()

		times := map[string]int{}
		for _, e := range log {
			if times[string(e.Body)]++; times[string(e.Body)] > 1 {
				t.Errorf("%s came twice", e.Body)
			}
		}
		for e := range acknowledged {
			if times[e] == 0 {
				t.Errorf("%s was acknowledged and is lost", e)
			}
		}
		same(t, before, log[:len(before)])
		before = log
	}
	t.Logf("%d acknowledged, %d in the log", len(acknowledged), len(before))
}

// A killed process loses nothing that the kernel has. What is not synced is lost when the power fails, and that no test
// can bring about.
func TestSQLiteIsToldToSyncEachCommit(t *testing.T) {
	t.Parallel()
	const full = 2
	var level int64
	must(t, open(t, Config{}).transact(t.Context(), writing, func(tx *transaction) error {
		return tx.query(`PRAGMA synchronous`, nil, []any{&level}, nil)
	}))
	if level != full {
		t.Error("it acknowledges what is not on the disk")
	}
}

// kill starts a victim, kills it some time after its first acknowledgement, and returns all that it was acknowledged.
func kill(t *testing.T, dir string, after time.Duration) (acknowledged []string) {
	t.Helper()
	victim := exec.Command(os.Args[0])
	victim.Env = append(os.Environ(), victimDir+"="+dir)
	victim.Stderr = t.Output()
	out, err := victim.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := victim.Start(); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(out)
	for lines.Scan() {
		if len(acknowledged) == 0 {
			defer time.AfterFunc(after, func() { victim.Process.Kill() }).Stop()
		}
		acknowledged = append(acknowledged, lines.Text())
	}
	if err := victim.Wait(); err == nil || len(acknowledged) == 0 {
		t.Fatalf("the victim ended by itself: %v, %d acknowledged", err, len(acknowledged))
	}
	return acknowledged
}
