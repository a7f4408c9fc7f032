package stacks

import (
	"runtime"
	"slices"
	"strings"
	"time"
)

// deadlockLimit is how long a wait for a mutex must last to count as a deadlock. Stack traces count whole minutes.
const deadlockLimit = time.Minute

// Deadlock watches the goroutines that now wait for a mutex, while simulated time passes. If one never gets it, Deadlock returns a
// line, advice and its stack trace. Otherwise it returns "". It ignores the goroutines of crashed processes.
func Deadlock(crashed func(process string) bool) string {
	waiters := func() []string {
		return slices.DeleteFunc(strings.Split(dump(), "\n\n"), func(g string) bool {
			return inState([]string{g}, mutexStates()...) == "" || crashed(ProcessOf(g))
		})
	}
	suspects := waiters()
	if len(suspects) == 0 {
		return ""
	}
	// The runtime dates a wait from the collection before the one that finds it.
	runtime.GC()
	runtime.GC()
	for end := time.Now().Add(deadlockLimit + 2*time.Second); len(suspects) > 0 && time.Now().Before(end); {
		time.Sleep(time.Second)
		suspects = slices.DeleteFunc(waiters(), func(g string) bool {
			return !slices.ContainsFunc(suspects, func(earlier string) bool { return number(earlier) == number(g) })
		})
	}
	suspects = slices.DeleteFunc(suspects, func(g string) bool { return !strings.Contains(header(g), " minutes") })
	g := inState(suspects, mutexStates()...)
	if g == "" {
		return ""
	}
	return at(g) + "a goroutine still waits for a mutex a minute after the end of the run, so this is probably a deadlock\n" +
		"If the mutex is meant to be held that long, set Options.Exact, which skips this check.\n" + g
}

// number returns the start of a stack trace, as in "goroutine 7".
func number(stack string) string {
	start, _, _ := strings.Cut(stack, " [")
	return start
}
