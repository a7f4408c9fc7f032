package modules

import (
	"context"
	_ "embed"
	"strings"

	"quorumlab/protocols/all"
)

// draftFlags are the go command's flags that all modules share, one to a line. They keep out of a module where and
// when it was built, and inline functions only in the runtime and the hashing of runs.
//
// They are in a file because web/standin compiles a module before any native Go, and its packages must be reusable.
//
//go:embed draft.flags
var draftFlags string

// sharedFlags returns the flags of a module's draft.
func sharedFlags(name string) []string {
	shared := strings.FieldsFunc(draftFlags, func(r rune) bool { return r == '\n' || r == '\r' })
	if name == all.SystemModule {
		return append(shared, "-tags=noetcd")
	}
	return shared
}

// LinkDrafts compiles modules of the repository at dir for development, into the folder out, as NAME.wasm. Pass each to
// [Optimize] afterwards.
//
// Drafts share their compiler flags, so each package is compiled once. They compute the same runs as what [BuildAll]
// makes, but Raft, systems and searches are slower.
func LinkDrafts(ctx context.Context, dir, out string, names ...string) error {
	return link(ctx, dir, out, names, sharedFlags)
}
