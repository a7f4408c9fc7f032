// Package guest holds the packages that are compiled into a course's test binary. An overlay adds them to the standard library,
// so that any module or GOPATH can import them.
//
// In that binary one goroutine runs at a time, and none is preempted. So these packages keep their state in variables, and take no
// locks. They import only each other and the standard library.
//
//   - kernel is what the edited runtime and the hooks share.
//   - hooks has the functions that the instrumented checkout calls. They write events, which package check reads.
//   - inspect finds Raft's state in a student's structs.
//   - socket and daemon keep sockets and child processes inside the one process.
package guest

import (
	"embed"
	"io/fs"
	"path"
	"strings"
)

// Root is the import path below which a test binary has these packages. Their own is internal to Quorumlab.
const Root = "quorumlab/guest"

const ownRoot = "quorumlab/protocols/gotest/internal/guest"

//go:embed */*.go
var sources embed.FS

// Files returns the packages' source, by paths below GOROOT/src.
func Files() (map[string]string, error) {
	files := map[string]string{}
	err := fs.WalkDir(sources, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || strings.HasSuffix(name, "_test.go") {
			return err
		}
		text, err := sources.ReadFile(name)
		files[path.Join(Root, name)] = strings.ReplaceAll(string(text), ownRoot, Root)
		return err
	})
	return files, err
}
