package devserver

import (
	"slices"
	"testing"
	"testing/fstest"
	"time"
)

func TestEachSourceRebuildsItsPartsAndOtherFilesNothing(t *testing.T) {
	for file, want := range map[string]parts{
		"protocols/models/twophase/coordinator.go":      engines | serverCode,
		"protocols/raft/scenarios/leader-crash.txt":     engines | serverCode,
		"wasm/bridge/trace.go":                          engines | serverCode,
		"go.mod":                                        engines | serverCode,
		"lessons/elections/lesson.md":                   serverCode,
		"server/routes/routes.go":                       serverCode,
		"server/internal/pages/home.templ":              templates | serverCode,
		"server/assets/favicon.svg":                     frontEnd,
		"web/src/drawing/draw/ring.ts":                  frontEnd,
		"web/styles/site.css":                           frontEnd,
		"protocols/models/twophase/twophase_test.go":    0,
		"protocols/models/twophase/testdata/run.txt":    0,
		"protocols/models/twophase/.coordinator.go.swp": 0,
		"protocols/models/twophase/coordinator.go~":     0,
		"protocols/models/twophase/#coordinator.go#":    0,
		"server/internal/pages/home_templ.go":           0,
		"server/assets/dist/manifest.json":              0,
		"web/tests/browsertest/links.ts":                0,
		"protocols/simtest/examples/saga/failures.txt":  0,
	} {
		w := &watcher{root: fstest.MapFS{file: {Data: []byte("new")}}}
		if got := w.scan().since(nil).parts(); got != want {
			t.Errorf("%s: got %04b, want %04b", file, got, want)
		}
	}
}

func TestAnEditHasTheFilesThatWereChangedCreatedOrRemoved(t *testing.T) {
	files := fstest.MapFS{"lessons/same": {}, "lessons/longer": {}, "lessons/later": {}, "lessons/removed": {}}
	w := &watcher{root: files}
	w.known = w.scan()
	files["lessons/longer"] = &fstest.MapFile{Data: []byte("more")}
	files["lessons/later"] = &fstest.MapFile{ModTime: time.Unix(1, 0)}
	files["lessons/created"] = &fstest.MapFile{}
	delete(files, "lessons/removed")
	want := edit{"lessons/created", "lessons/later", "lessons/longer", "lessons/removed"}
	if got := w.next(t.Context()); !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", []string(got), []string(want))
	}
}
