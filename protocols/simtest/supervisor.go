package simtest

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
	"quorumlab/protocols/simtest/internal/exact"
	"quorumlab/protocols/simtest/internal/world"
)

// A child repeats the test's setup, so it starts as this process did.
var (
	startDir, startDirErr = os.Getwd()
	startTime             = time.Now()
	startEnv              = os.Environ()
	startArgs             = slices.Clone(os.Args[1:])
)

// A run is short, so it can afford a larger heap.
const collectRarely = "GOGC=400"

var errStalled = errors.New("the run made no progress for 10 s, probably because of a busy loop")

// A supervisor runs each seed of a job in a child, which contains its panics, hangs, leaks and package-level state.
type supervisor struct {
	*job
	host    *exact.Host // nil until a run needs it
	hostErr error

	haltFirst     bool     // see check
	ruledOut      []string // failures that occur in only one of its two ways
	blamedOnHalts []string // see followsEveryHalt
	mutexRuns     int
	mutexPlace    string
}

func (s *supervisor) close() {
	if s.host != nil {
		s.host.Close()
		s.host = nil
	}
}

// run starts one child, and reads what it leaves.
func (s *supervisor) run(t trial) (*result, error) {
	if startDirErr != nil {
		return nil, startDirErr
	}
	dir, err := os.MkdirTemp("", "simtest")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	if err := t.writeLists(dir); err != nil {
		return nil, err
	}
	status, stalled, err := s.runChild(t, dir)
	if err != nil {
		return nil, err
	}
	output, err := readTail(filepath.Join(dir, outputFile))
	if err != nil {
		return nil, err
	}
	stream, err := os.ReadFile(filepath.Join(dir, recordingFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, s.notReached(t, status, output)
	}
	notes, notesErr := os.ReadFile(filepath.Join(dir, notesFile))
	if err := cmp.Or(err, notesErr); err != nil {
		return nil, err
	}
	repeatInputs(filepath.Join(dir, inputsFile))
	r, err := readRecording(string(stream), status, output, stalled)
	if err != nil {
		return nil, fmt.Errorf("cannot read the recording of seed %d: %w\n%s", t.Seed, err, output)
	}
	return &result{trial: t, recording: r, verdict: r.Check(), notes: world.ReadNotes(string(notes)), output: output}, nil
}

// runChild returns how a child ended. It ends one that has stalled.
func (s *supervisor) runChild(t trial, dir string) (status string, stalled bool, err error) {
	ctx, cancel := context.WithCancelCause(s.t.Context())
	defer cancel(nil)
	// A native child's own watchdog comes first, because it can name the line.
	start, limit, slowdown := s.runNative, busyLimit+4*time.Second, time.Duration(3)
	if t.exact {
		if err := s.startHost(); err != nil {
			return "", false, err
		}
		start, limit, slowdown = s.runExact, busyLimit, 30
	}
	setupLimit := limit + slowdown*time.Since(startTime) // this process has done the same setup
	go watchFile(ctx, filepath.Join(dir, recordingFile), setupLimit, limit, cancel)
	status, err = start(ctx, t, dir)
	if context.Cause(ctx) == errStalled {
		s.close() // that has killed the host, if it ran the child
		return "it hung", true, nil
	}
	return status, false, err
}

// readRecording completes what a child recorded with what only its output shows.
func readRecording(stream, status, output string, stalled bool) (*recording.Recording, error) {
	r, err := world.Recover(stream, func(death world.Death) recording.Event {
		if stalled {
			return world.Abort("%v\n%s", errStalled, stacks.BusyLoop)
		}
		return causeOfDeath(status, output, death)
	})
	if err != nil {
		return nil, err
	}
	if e, failed := lateFailure(output, stalled); failed && r.Failure() == nil {
		endWith(r, e)
	}
	quoteTestLog(r, output)
	return r, nil
}

func (s *supervisor) notReached(t trial, status, output string) error {
	advice := "The code before Run runs again for each seed, so it must hold no fixed port or file lock, and give subtests the same names."
	if t.exact {
		advice += "\nIn exact mode, it sees only the module's files, and the environment variables that start with " + exactEnvPrefix + "."
	}
	return fmt.Errorf("the child process ended (%s) before %s called Run.\n%s\n%s", status, s.t.Name(), advice, output)
}

// watchFile cancels a run whose recording does not begin, or stops growing.
func watchFile(ctx context.Context, path string, setupLimit, limit time.Duration, cancel context.CancelCauseFunc) {
	var size int64
	progress := func() int64 {
		if info, err := os.Stat(path); err == nil {
			size = info.Size()
		}
		return size
	}
	for idle := range idleTimes(ctx.Done(), progress) {
		if size > 0 && idle >= limit || idle >= setupLimit {
			cancel(errStalled)
		}
	}
}

// command returns the arguments and the extra environment of a child that sees its folder as dir.
func (s *supervisor) command(t trial, dir string) (args, env []string) {
	args = []string{"-test.run=" + runPattern(s.t.Name()), "-test.v", "-test.testlogfile=" + dir + "/" + inputsFile}
	if coverage := testFlag("gocoverdir"); coverage != "" && !t.exact {
		args = append(args, "-test.gocoverdir="+coverage)
	}
	return append(args, userArgs(startArgs)...), []string{childVariable + "=" + t.task(s.t.Name(), dir), "TMPDIR=" + dir}
}

func (s *supervisor) runNative(ctx context.Context, t trial, dir string) (status string, err error) {
	binary, err := os.Executable()
	if err != nil {
		return "", err
	}
	output, err := os.Create(filepath.Join(dir, outputFile))
	if err != nil {
		return "", err
	}
	defer output.Close()
	args, env := s.command(t, dir)
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = startDir, output, output
	// By default, the race detector sleeps for a second at exit.
	cmd.Env = slices.Concat([]string{collectRarely}, startEnv, env, []string{"GOMAXPROCS=1", "GORACE=atexit_sleep_ms=0 " + os.Getenv("GORACE")})
	if _, err := cmd.StdinPipe(); err != nil { // it closes when this process ends
		return "", err
	}
	if err := cmd.Run(); cmd.ProcessState == nil {
		return "", err
	}
	return cmd.ProcessState.String(), nil
}

// exactEnvPrefix selects the environment of a run in exact mode. Any other variable would make a seed depend on the machine.
const exactEnvPrefix = "SIMTEST_"

func (s *supervisor) startHost() error {
	if s.host != nil || s.hostErr != nil {
		return s.hostErr
	}
	slow := time.AfterFunc(5*time.Second, func() { fmt.Println("simtest: compiling for exact mode; the first time can take a minute") })
	defer slow.Stop()
	host, err := exact.Start(s.t.Context(), startDir, s.t.TempDir(), startEnv)
	if err == nil {
		s.host = host
	}
	s.hostErr = err
	return err
}

func (s *supervisor) runExact(ctx context.Context, t trial, dir string) (status string, err error) {
	args, env := s.command(t, exact.RunDir)
	env = append(env, collectRarely)
	for _, variable := range slices.Sorted(slices.Values(startEnv)) {
		if strings.HasPrefix(variable, exactEnvPrefix) {
			env = append(env, variable)
		}
	}
	return s.host.Run(ctx, exact.Request{Seed: t.Seed, Args: args, Env: env, RunDir: dir, Output: filepath.Join(dir, outputFile)})
}
