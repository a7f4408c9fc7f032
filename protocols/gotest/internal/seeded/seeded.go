// Package seeded makes an overlay under which Go's runtime is deterministic, and runs in virtual time.
//
// A program that is built with it, and with [Tags], has one processor and no preemption. Its seed decides which runnable goroutine is
// next, select, the order of maps, math/rand and crypto/rand. The clock jumps to the next timer when nothing can run. Unlike
// testing/synctest, that works while a mutex is held across a sleep, and repeats exactly. Sockets and child processes are refused.
// Package gob, where the labs would spend most of their time, gets caches that depend on that one processor.
//
// The overlay adds a few words to some lines of the standard library, found by their text. So it belongs to one release of Go: for a new
// one, read each edited function again, and then change [Release].
package seeded

import (
	_ "embed"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"quorumlab/protocols/gotest/internal/guest"
	"quorumlab/protocols/internal/gocmd"
)

// Release is the release of Go that the edits are for, with any patch number.
const Release = "go1.27"

// Tags are the build tags that the overlay needs: the Go playground's clock, and no resolver but Go's own.
const Tags = "faketime,netgo"

// Env is what the program's environment must have.
func Env() []string {
	return []string{"GOMAXPROCS=1", "GOGC=off", "GOMEMLIMIT=off", "GODEBUG=asyncpreemptoff=1,adaptivestackstart=0", "GOTRACEBACK=single"}
}

//go:embed runtime.go.txt
var runtimeFile string

//go:embed gob.go.txt
var gobFile string

// An edit replaces the only occurrence of a text in a file below GOROOT/src. In the replacement, $0 stands for that text.
type edit struct{ file, text, replacement string }

// Overlay returns the edited standard library, with the guest's packages added to it.
func Overlay(goRoot string) (gocmd.Overlay, error) {
	files, err := guest.Files()
	if err != nil {
		return nil, err
	}
	files["runtime/seeded.go"], files["encoding/gob/seeded.go"] = runtimeFile, gobFile
	for _, e := range edits() {
		if files[e.file] == "" {
			source, err := os.ReadFile(filepath.Join(goRoot, "src", e.file))
			if err != nil {
				return nil, err
			}
			files[e.file] = string(source)
		}
		if n := strings.Count(files[e.file], e.text); n != 1 {
			return nil, fmt.Errorf("%s has %q %d times instead of once", e.file, e.text, n)
		}
		files[e.file] = strings.Replace(files[e.file], e.text, strings.ReplaceAll(e.replacement, "$0", e.text), 1)
		if strings.Contains(e.replacement, "kernel.") {
			files[e.file] = importKernel(files[e.file])
		}
	}
	overlay := gocmd.Overlay{}
	for name, text := range files {
		overlay[filepath.Join(goRoot, "src", name)] = text
	}
	return overlay, nil
}

var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// importKernel adds the import to the line of the package clause, unless it is there.
func importKernel(source string) string {
	at := packageClause.FindStringIndex(source)
	if at == nil {
		return source
	}
	return source[:at[1]] + `; import "` + guest.Root + `/kernel"` + source[at[1]:]
}
