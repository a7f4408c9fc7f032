package simtest

import (
	"io"
	"os"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
	"quorumlab/protocols/simtest/internal/world"
)

// readTail returns the end of a child's output, with room for the stacks of a fatal error.
func readTail(path string) (string, error) {
	const limit = 8 << 20
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return "", err
	}
	tail, err := io.ReadAll(io.NewSectionReader(file, max(0, info.Size()-limit), limit))
	return string(tail), err
}

// cutCrash splits a child's output where the runtime reports a panic or a fatal error.
func cutCrash(output string) (before, crash string) {
	if !strings.Contains(output, "goroutine ") {
		return output, ""
	}
	if at := regexp.MustCompile(`(?m)^\t?(panic|fatal error): `).FindStringIndex(output); at != nil {
		return output[:at[0]], strings.TrimSpace(output[at[0]:])
	}
	return output, ""
}

// crashedHostExit begins the message of a run that a crashed host's goroutines have ended, or may have.
const crashedHostExit = "a crashed host "

const crashedHostAdvice = "A crashed host's goroutines keep running. They must return, and not panic or exit, once Node.Context is done."

// causeOfDeath explains why a child ended in the middle of its run.
func causeOfDeath(status, output string, death world.Death) recording.Event {
	before, crash := cutCrash(output)
	message, rest, _ := strings.Cut(crash, "\n\n")
	if lines := programLines(before); crash == "" && len(lines) > 0 {
		message = lines[len(lines)-1]
	}
	stack, _, _ := strings.Cut(rest[max(0, strings.Index(rest, "goroutine ")):], "\n\n")
	process := stacks.ProcessOf(stack)
	mayBeCrashed := process == "" && !death.InStep && len(death.Crashed) > 0
	switch {
	case death.Crashed[process] || death.InCrash && process == "" || strings.Contains(message, world.CrashMark):
		return world.Abort("%sended the test process\n%s\n%s\n%s", crashedHostExit, crashedHostAdvice, message, stack)
	case crash == "" && strings.HasPrefix(status, "signal"):
		return world.Abort("the test process ended (%s); it may have run out of memory", status)
	case mayBeCrashed:
		return world.Abort("%sor a running one ended the test process (%s) after a timer, and nothing shows which\n%s\n%s\n%s",
			crashedHostExit, status, crashedHostAdvice, message, stack)
	case crash != "":
		return world.Panicked(message, stack)
	}
	return world.Failure(recording.Panic, "the test process ended ("+status+"); look for a call of os.Exit or log.Fatal")
}

// lateFailure finds what went wrong in a child outside its run, such as a mock's check in a cleanup. The exit status does not count,
// because a TestMain may set it for leaked goroutines.
func lateFailure(output string, stalled bool) (e recording.Event, failed bool) {
	_, crash := cutCrash(output)
	message, _, _ := strings.Cut(crash, "\n")
	switch {
	case stalled || strings.Contains(message, "synctest"):
		return world.Abort("a cleanup used or waited for something from the run, after its clock had stopped\n"+
			"Remove the t.Cleanup, since a run needs none, or use defer inside the function given to Run.\n%s", message), true
	case crash != "" && !strings.Contains(crash, "--- SKIP: "): // not one that was recovered and printed
		return causeOfDeath("", output, world.Death{}), true
	}
	return world.Failure(recording.Fail, world.FailedOutside), strings.Contains(output, "--- FAIL: ")
}

// quoteTestLog completes a failure through testing.T with the end of the test's log.
func quoteTestLog(r *recording.Recording, output string) {
	e := r.Failure()
	if e == nil || e.Name != world.FailedOutside {
		return
	}
	if _, race, ok := strings.Cut(output, "WARNING: DATA RACE\n"); ok {
		race, _, _ = strings.Cut(race, "==================")
		*e = world.Failure(recording.Fail, "the race detector found a data race\n"+race)
		return
	}
	entries := regexp.MustCompile(`(?m)^ {4}\S+\.go:\d+: .*(\n {8}.*)*`).FindAllString(output, -1)
	if len(entries) != 1 { // the output doesn't tell t.Error from t.Log
		entries = append([]string{e.Name}, entries[max(0, len(entries)-reportOutputLines):]...)
	}
	*e = world.Failure(recording.Fail, strings.Join(entries, "\n"))
}

// programLines returns what the program printed, without the lines of package testing and the runtime.
func programLines(output string) []string {
	output, _ = cutCrash(output)
	framing := regexp.MustCompile(`^(\s*|=== (RUN|PAUSE|CONT|NAME) .*|\s*--- (PASS|FAIL|SKIP): .*|PASS|FAIL|coverage: .*)$`)
	return slices.DeleteFunc(strings.Split(output, "\n"), framing.MatchString)
}

// repeatInputs reads the environment variables and files that a child has read. The go command watches only this process, and would
// otherwise print a cached result after they change. Only the attempts matter, so errors are ignored.
func repeatInputs(log string) {
	if testFlag("testlogfile") == "" {
		return
	}
	text, _ := os.ReadFile(log)
	for _, line := range slices.Compact(slices.Sorted(strings.SplitSeq(string(text), "\n"))) {
		switch op, name, _ := strings.Cut(line, " "); op {
		case "getenv":
			os.Getenv(name)
		case "open", "stat":
			_, _ = os.Stat(name)
		}
	}
}
