package stacks

import (
	"cmp"
	"runtime"
	"slices"
	"strings"
)

// BusyLoop is the advice for a run that computes without end.
const BusyLoop = "Simulated time advances only while every goroutine is blocked, so a loop must sleep or wait.\n" +
	"A crashed host's loops keep running: end them when Node.Context is done."

// Bubble returns what marks the stack traces of the calling goroutine's synctest bubble.
func Bubble() string { return bubbleOf(ownHeader()) }

func bubbleOf(stack string) string {
	_, id, _ := strings.Cut(header(stack), "synctest bubble ")
	return id[:len(id)-len(strings.TrimLeft(id, "0123456789"))]
}

func header(stack string) string {
	line, _, _ := strings.Cut(stack, "\n")
	return line
}

// A Cause is why time does not advance.
type Cause int

// The causes of a stall.
const (
	Busy    Cause = iota // a goroutine is still working, so the stall may yet end
	Mutex                // a goroutine waits for one, and nothing else is in the way
	Outside              // a goroutine waits for something outside the run
)

func mutexStates() []string { return []string{"sync.Mutex", "sync.RWMutex"} }

// Stall explains why time does not advance in a bubble: one line, then advice and a stack trace.
func Stall(bubble string) (text string, cause Cause) {
	all := slices.DeleteFunc(strings.Split(dump(), "\n\n"), func(g string) bool { return bubbleOf(g) != bubble })
	if g := inState(all, "running", "runnable", "syscall", "GC "); g != "" {
		return at(g) + "the run made no progress for 10 s, probably because of a busy loop\n" + BusyLoop + "\n" + g, Busy
	}
	if g := inState(all, "IO wait"); g != "" {
		if UserLine(g) == "" {
			g = cmp.Or(httpCaller(all), g)
		}
		return at(g) + "simulated time stopped, because a goroutine is blocked on a real socket or pipe\n" +
			"Connect with Node.DialContext or Node.HTTPClient, and listen with Node.Listen.\n" + g, Outside
	}
	if g := inState(all, mutexStates()...); g != "" {
		return at(g) + "simulated time stopped, because a goroutine waits for a mutex\n" +
			"The code may be correct: the default mode can't run a contended mutex that is held across I/O or a sleep.\n" +
			"Exact mode can: see Options.Exact.\n" + g, Mutex
	}
	if g := inState(all, ""); g != "" {
		return at(g) + "simulated time stopped, because a goroutine waits for a channel or WaitGroup from outside the run\n" +
			"Create it inside the function given to Run, and use Node.Context instead of t.Context. Or set Options.Exact.\n" + g, Outside
	}
	return "the run made no progress for 10 s\n" + BusyLoop, Busy
}

func dump() string {
	for size := 256 << 10; ; size *= 4 {
		buf := make([]byte, size)
		if n := runtime.Stack(buf, true); n < size {
			return string(buf[:n])
		}
	}
}

// inState returns a goroutine that keeps time from advancing in one of these states, if possible one that runs the user's code.
func inState(all []string, states ...string) (found string) {
	for _, g := range all {
		_, state, _ := strings.Cut(header(g), "[")
		if strings.Contains(state, "(durable)") || !slices.ContainsFunc(states, func(s string) bool { return strings.HasPrefix(state, s) }) {
			continue
		}
		if found = g; UserLine(g) != "" {
			break
		}
	}
	return found
}

// httpCaller returns the goroutine that waits for an HTTP response, if there is just one. net/http uses its sockets in other goroutines.
func httpCaller(all []string) string {
	callers := slices.DeleteFunc(slices.Clone(all), func(g string) bool { return !strings.Contains(g, "net/http.(*Transport).roundTrip") })
	if len(callers) != 1 {
		return ""
	}
	return callers[0]
}

// at returns the prefix that names a goroutine's line: the user's, or else a library's.
func at(stack string) string {
	outsideRuntime := func(f frame) bool { return !f.in("runtime.", "internal/", "sync.") }
	if place := cmp.Or(UserLine(stack), find(stack, outsideRuntime)); place != "" {
		return place + ": "
	}
	return ""
}
