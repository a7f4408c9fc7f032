package layouttest

import (
	"path"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

// A sample is a small repository with a valid layout.
type sample fstest.MapFS

func newSample() sample {
	s := sample{}
	s.write("protocols/engine/a.go")
	s.write("protocols/sim/a.go", "protocols/engine")
	s.write("protocols/search/a.go")
	s.write("protocols/kit/wal/a.go", "protocols/engine")
	s.write("protocols/raft/a.go", "protocols/engine")
	s.write("protocols/internal/call/a.go", "protocols/kit/wal")
	s.write("protocols/models/saga/a.go", "protocols/internal/call", "protocols/raft")
	s.write("protocols/models/saga/a_test.go", "protocols/sim")
	s.write("protocols/models/saga/testdata/other/a.go", "server/routes")
	s.write("protocols/all/a.go", "protocols/models/saga", "protocols/raft")
	s.write("server/routes/a.go", "protocols/all")
	s.write("wasm/main/a.go", "protocols/all")
	s.write("web/onlytests/doc.go")
	s.write("web/onlytests/a_test.go", "server/routes", "protocols/sim")
	s.write(promisedFile, "protocols/search", "protocols/raft")
	return s
}

// write adds a Go file whose package is named after its folder.
func (s sample) write(file string, imports ...string) {
	source := "package " + path.Base(path.Dir(file)) + "\n"
	for _, imported := range imports {
		source += `import "quorumlab/` + imported + "\"\n"
	}
	s[file] = &fstest.MapFile{Data: []byte(source)}
}

func (s sample) problems(t *testing.T) string {
	root := fstest.MapFS(s)
	return strings.Join(slices.Concat(checkRegistries(t, root), checkLayers(t, root), checkImportable(t, root)), "\n")
}

func TestEachLayoutFaultIsReported(t *testing.T) {
	if problems := newSample().problems(t); problems != "" {
		t.Fatalf("the valid sample has problems:\n%s", problems)
	}
	adding := func(dir string, imports ...string) func(sample) {
		return func(s sample) { s.write(dir+"/b.go", imports...) }
	}
	for want, plant := range map[string]func(sample){
		"tools/main is outside the top-level folders":        adding("tools/main"),
		"protocols/models/saga is in no registry":            func(s sample) { s.write("protocols/all/a.go", "protocols/raft") },
		"protocols/ may not import server/":                  adding("protocols/search", "server/routes"),
		"wasm/ may not import server/":                       adding("wasm/main", "server/routes"),
		"server/routes imports protocols/raft: code outside": adding("server/routes", "protocols/raft"),
		"sim imports protocols/search: the platform":         adding("protocols/sim", "protocols/search"),
		"search imports protocols/kit/wal: the platform":     adding("protocols/search", "protocols/kit/wal"),
		"wal imports protocols/raft: a part":                 adding("protocols/kit/wal", "protocols/raft"),
		"raft imports protocols/sim: an engine":              adding("protocols/raft", "protocols/sim"),
		"raft imports protocols/models/saga: an engine":      adding("protocols/raft", "protocols/models/saga"),
		"all imports protocols/sim: a registry":              adding("protocols/all", "protocols/sim"),
		"saga imports protocols/sim through an internal":     adding("protocols/internal/call", "protocols/sim"),
		"protocols/search is not promised":                   func(s sample) { s.write(promisedFile, "protocols/raft") },
		"server/helper is not promised": func(s sample) {
			s.write("server/helper/a.go")
			s.write("server/routes/b.go", "server/helper")
		},
	} {
		s := newSample()
		plant(s)
		if problems := s.problems(t); !strings.Contains(problems, want) {
			t.Errorf("want %q among the problems, got:\n%s", want, problems)
		}
	}
}
