package simtest

import (
	"io"
	"log"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
	"quorumlab/protocols/simtest/internal/world"
)

// simulate runs the test once in this process, and writes its recording and its notes.
func (j *job) simulate(t trial, out, notes io.Writer) error {
	header := recording.Header{Test: j.t.Name(), Seed: t.Seed, Exact: t.exact, Consistency: j.Consistency}
	recorder, failedBefore := world.NewRecorder(out, header), j.t.Failed()
	recorder.Ignores = t.ignores
	defer log.SetOutput(log.Writer())
	defer stacks.ShowProcesses()()
	lookups := refuseLookups()
	defer lookups.restore()
	config := world.Config{Plan: t.Plan, Recorder: recorder, Notes: notes, Label: j.Label}
	onFakeClock(j.t, config, func() {
		w := world.New(config)
		lookups.world.Store(w)
		w.Failed = func() bool { return !failedBefore && j.t.Failed() }
		w.Settle = func() {
			settle()
			if _, hooked := log.Writer().(logWatcher); !hooked { // at first, and after log.SetOutput or slog.SetDefault
				log.SetOutput(logWatcher{w, log.Writer()})
			}
		}
		w.Run(func() {
			j.test(&Cluster{w})
			if t.forMutex {
				checkDeadlock(w)
			}
		})
	})
	return recorder.Err()
}

// checkDeadlock aborts a run that leaves a goroutine waiting for a mutex forever. In exact mode, that would only block it.
func checkDeadlock(w *world.World) {
	w.Mute()
	if text := stacks.Deadlock(w.HasCrashed); text != "" {
		w.Recorder.Interrupt(world.Abort("%s", text))
	}
}
