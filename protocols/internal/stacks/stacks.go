// Package stacks finds the user's code in Go's stack traces, and explains why a synctest bubble is stuck.
package stacks

import (
	"path"
	"runtime/debug"
	"slices"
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

// FromPanic removes the frames that recovered a panic from the top of a stack trace.
func FromPanic(stack string) string {
	if _, rest, ok := strings.Cut(stack, "\npanic("); ok {
		if lines := strings.SplitN(rest, "\n", 3); len(lines) == 3 {
			return lines[2]
		}
	}
	return stack
}
