package stacks

import (
	"context"
	"os"
	"runtime"
	"runtime/pprof"
	"strconv"
	"strings"
)

// processLabel is the profiler label that says which simulated process a goroutine belongs to. A goroutine inherits it from the one
// that started it, so only the callbacks of timers lack it.
const processLabel = "simtest"

// ProcessID names the process of a host's nth start, as in "bank#2".
func ProcessID(host string, start int) string { return host + "#" + strconv.Itoa(start) }

// WithProcess returns a context for [pprof.SetGoroutineLabels].
func WithProcess(id string) context.Context {
	return pprof.WithLabels(context.Background(), pprof.Labels(processLabel, id))
}

// ShowProcesses makes stack traces include the label, until restore is called.
func ShowProcesses() (restore func()) {
	settings := os.Getenv("GODEBUG")
	os.Setenv("GODEBUG", settings+",tracebacklabels=1")
	return func() { os.Setenv("GODEBUG", settings) }
}

// Process returns the ID of the calling goroutine's process, or "" if it is unknown.
func Process() string { return ProcessOf(ownHeader()) }

// ProcessOf is like [Process] for the goroutine of a stack trace.
func ProcessOf(stack string) string {
	_, rest, _ := strings.Cut(header(stack), processLabel+`: "`) // the runtime quotes an ID because of its #
	id, _, _ := strings.Cut(rest, `"`)
	return id
}

func ownHeader() string {
	buf := make([]byte, 512)
	return header(string(buf[:runtime.Stack(buf, false)]))
}

// InLogFatal reports whether the caller was called by log.Fatal, Fatalf or Fatalln, or by the methods with those names.
func InLogFatal() bool {
	var callers [8]uintptr
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers[:])])
	for {
		f, more := frames.Next()
		if strings.HasPrefix(f.Function, "log.Fatal") || strings.HasPrefix(f.Function, "log.(*Logger).Fatal") {
			return true
		}
		if !more {
			return false
		}
	}
}
