// Package stacks finds the user's code in Go's stack traces, and explains why a synctest bubble is stuck.
package stacks

import (
	"iter"
	"path"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
)

type frame struct {
	function string
	place    string // file:line
}

func frames(stack string) (all []frame) {
	var function string
	for line := range strings.Lines(stack) {
		if place, ok := strings.CutPrefix(line, "\t"); ok && strings.Contains(place, ".go:") {
			place, _, _ = strings.Cut(strings.TrimSpace(place), " +0x")
			place, _, _ = strings.Cut(place, " fp=0x") // after a signal at a function's first instruction, there is no offset
			all = append(all, frame{strings.TrimPrefix(function, "created by "), place})
		}
		function = line
	}
	return all
}

func (f frame) in(prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(f.function, prefix) })
}

var mainModule = sync.OnceValue(func() string {
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Path != "" {
		return info.Main.Path
	}
	return "command-line-arguments"
})

func (f frame) isUsers() bool {
	const simtest = "quorumlab/protocols/simtest"
	return strings.Contains(f.place, "_test.go:") || f.in(mainModule()+".", mainModule()+"/") && !f.in(simtest+".", simtest+"/internal/", "quorumlab/protocols/internal/stacks.")
}

// UserLine returns the innermost place of a stack trace that is in the module under test, as "shop.go:12", or "".
func UserLine(stack string) string { return find(stack, frame.isUsers) }

func find(stack string, match func(frame) bool) string {
	all := frames(stack)
	if i := slices.IndexFunc(all, match); i >= 0 {
		return path.Base(all[i].place)
	}
	return ""
}

// Line is like [UserLine] for another program's stack trace. isUsers gets the line that names a function.
func Line(stack string, isUsers func(function string) bool) string {
	return find(stack, func(f frame) bool { return isUsers(f.function) })
}

// Brief returns a line for each of the user's functions in a stack trace: "raft.(*Raft).Start at raft.go:12".
func Brief(stack string, isUsers func(function string) bool) string {
	var lines []string
	for _, f := range frames(stack) {
		name := f.function[:max(strings.LastIndex(f.function, "("), 0)]
		if created, _, ok := strings.Cut(f.function, " in goroutine "); ok {
			name = "started by " + path.Base(created)
		}
		if isUsers(f.function) && len(lines) < briefFramesMax {
			lines = append(lines, path.Base(name)+" at "+path.Base(f.place))
		}
	}
	return strings.Join(lines, "\n")
}

const briefFramesMax = 12

// Goroutines returns the stack traces in a text, such as a dump or the report of a panic.
func Goroutines(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for part := range strings.SplitSeq(text, "\n\n") {
			if strings.HasPrefix(part, "goroutine ") && !yield(part) {
				return
			}
		}
	}
}

// Goroutine returns one goroutine's stack trace from a dump, or "" if it has ended.
func Goroutine(dump string, id int) string {
	for stack := range Goroutines(dump) {
		if strings.HasPrefix(stack, "goroutine "+strconv.Itoa(id)+" ") {
			return stack
		}
	}
	return ""
}

// State returns what a stack trace's goroutine is doing, such as "chan send".
func State(stack string) string {
	_, state, _ := strings.Cut(header(stack), "[")
	state, _, _ = strings.Cut(strings.TrimSuffix(state, "]:"), ",")
	return state
}

// FromPanic removes the frames that recovered a panic from the top of a stack trace.
func FromPanic(stack string) string {
	if _, rest, ok := strings.Cut(stack, "\npanic("); ok {
		if lines := strings.SplitN(rest, "\n", 3); len(lines) == 3 {
			return lines[2]
		}
	}
	return stack
}
