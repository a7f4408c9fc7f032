package simtest

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
)

// childVariable tells a child process what to run, in childFormat: the test, the seed, the trial's switches, and the run's folder.
// The switches are one digit, because in exact mode even the length of a variable can change what a seed does.
const (
	childVariable = "QUORUMLAB_SIMTEST_CHILD"
	childFormat   = "%q %d %x %q"
)

// The files in a run's folder.
const (
	recordingFile = "recording"
	notesFile     = "notes"
	listsFile     = "lists"
	outputFile    = "output"
	inputsFile    = "inputs"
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

// switches returns the fields that childFormat has as bits, from the lowest.
func (t *trial) switches() []*bool { return []*bool{&t.HaltAtSave, &t.Freeze, &t.forMutex} }

// task returns the value of childVariable, for a child that sees the run's folder as dir.
func (t trial) task(test, dir string) string {
	bits := 0
	for i, on := range t.switches() {
		if *on {
			bits |= 1 << i
		}
	}
	return fmt.Sprintf(childFormat, test, t.Seed, bits, dir)
}

// lists returns the fields that listsFile has, as a JSON array.
func (t *trial) lists() *[2]any { return &[2]any{&t.Script, &t.ignored} }

func (t trial) writeLists(dir string) error {
	if t.Script == nil && t.ignored == nil {
		return nil
	}
	text, err := json.Marshal(t.lists())
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(dir, listsFile), text, 0o666)
}

func readTask() (t trial, test, dir string, err error) {
	var bits int
	if _, err := fmt.Sscanf(os.Getenv(childVariable), childFormat, &test, &t.Seed, &bits, &dir); err != nil {
		return t, "", "", err
	}
	for i, on := range t.switches() {
		*on = bits&(1<<i) != 0
	}
	t.exact = runtime.GOOS == "wasip1"
	if text, missing := os.ReadFile(filepath.Join(dir, listsFile)); missing == nil {
		err = json.Unmarshal(text, t.lists())
	}
	return t, test, dir, err
}

// serveParent simulates the run that the parent asked for, if it is this job's.
func (j *job) serveParent() {
	t, test, dir, err := readTask()
	if err != nil {
		j.t.Fatalf("simtest: invalid %s: %v", childVariable, err)
	}
	if test != j.t.Name() {
		return
	}
	if err := j.simulateIn(dir, t); err != nil {
		j.t.Fatalf("simtest: cannot write the recording: %v", err)
	}
	j.t.SkipNow() // unlike os.Exit, this runs the test's cleanups and saves its coverage
}

func (j *job) simulateIn(dir string, t trial) error {
	notes, err := os.Create(filepath.Join(dir, notesFile))
	if err != nil {
		return err
	}
	defer notes.Close()
	file, err := os.Create(filepath.Join(dir, recordingFile))
	if err != nil {
		return err
	}
	defer file.Close()
	return j.simulate(t, file, notes)
}
