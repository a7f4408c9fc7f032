package simtest

import (
	"fmt"
	"io"
	"log"
	"os"
	"runtime"
	"runtime/debug"
	"strings"

	"quorumlab/protocols/simtest/internal/world"
)

// childVariable tells a child process what to run, in childFormat: the test, the seed, and the recording's file.
const (
	childVariable = "QUORUMLAB_SIMTEST_CHILD"
	childFormat   = "%q %d %q"
)

// A child exits when its standard input ends, so it can't outlive a parent that was killed. This has to work during the test's
// setup too. In exact mode, the host does it.
func init() {
	if os.Getenv(childVariable) != "" && runtime.GOOS != "wasip1" {
		go func(parent *os.File) {
			_, _ = io.Copy(io.Discard, parent) // an error means the same
			os.Exit(1)
		}(os.Stdin)
	}
}

// serveParent simulates the run that the parent asked for, if it is this job's.
func (j *job) serveParent() {
	var name, path string
	var seed uint64
	if _, err := fmt.Sscanf(os.Getenv(childVariable), childFormat, &name, &seed, &path); err != nil {
		j.t.Fatalf("simtest: invalid %s: %v", childVariable, err)
	}
	if name != j.t.Name() {
		return
	}
	j.Exact = runtime.GOOS == "wasip1"
	file, err := os.Create(path)
	if err == nil {
		defer file.Close()
		err = j.simulate(seed, file)
	}
	if err != nil {
		j.t.Fatalf("simtest: cannot write the recording: %v", err)
	}
	j.t.SkipNow() // unlike os.Exit, this runs the test's cleanups and saves its coverage
}

// simulate runs the test once in this process, and writes its recording.
func (j *job) simulate(seed uint64, out io.Writer) error {
	recorder, failedBefore, logs := world.NewRecorder(out, j.header(seed)), j.t.Failed(), log.Writer()
	defer log.SetOutput(logs)
	onFakeClock(j.t, seed, recorder, func() {
		w := world.New(world.Config{Seed: seed, Recorder: recorder, Label: j.Label})
		w.Failed = func() bool { return !failedBefore && j.t.Failed() }
		w.Settle = func() {
			settle()
			if _, hooked := log.Writer().(handlerPanics); !hooked { // at first, and after log.SetOutput or slog.SetDefault
				log.SetOutput(handlerPanics{w, log.Writer()})
			}
		}
		w.Run(func() { j.test(&Cluster{w}) })
	})
	return recorder.Err()
}

// handlerPanics fails the run when an HTTP handler panics. net/http recovers such a panic, and only logs it.
type handlerPanics struct {
	world *world.World
	next  io.Writer
}

func (h handlerPanics) Write(entry []byte) (int, error) {
	if _, rest, ok := strings.Cut(string(entry), ": panic serving "); ok {
		remote, rest, _ := strings.Cut(rest, ": ")
		value, _, _ := strings.Cut(rest, "\ngoroutine ")
		if p := h.world.Acceptor(remote); p != nil {
			p.Record(world.Panicked("panic: "+value, string(debug.Stack())))
			return len(entry), nil
		}
	}
	return h.next.Write(entry)
}
