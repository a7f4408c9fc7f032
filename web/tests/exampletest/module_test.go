package exampletest

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

// A folder is a user's temporary folder, in which commands run.
type folder struct {
	t         *testing.T
	dir, root string   // root is Quorumlab's
	env       []string // for its commands
}

func newFolder(t *testing.T) *folder {
	t.Helper()
	root, err := filepath.Abs(rootDir)
	if err != nil {
		t.Fatal(err)
	}
	return &folder{t, t.TempDir(), root, []string{"GOWORK=off", "TMPDIR=" + t.TempDir()}}
}

var quorumlabImport = regexp.MustCompile(`(?m)^(?:import |\t)"(quorumlab/[^"]+)"$`)

// examples returns the module's files. It records the packages that some of its folders import as inputs of the test.
func examples(t *testing.T, folders ...string) map[string]string {
	t.Helper()
	files := expand(t, readManual(t), templates).files
	var imports []string
	for name, source := range files {
		for _, m := range quorumlabImport.FindAllStringSubmatch(source, -1) {
			if slices.Contains(folders, path.Dir(name)) {
				imports = append(imports, m[1])
			}
		}
	}
	testinput.Packages(t, imports...)
	return files
}

// newModule writes the module, for a test that compiles these folders of it.
func newModule(t *testing.T, folders ...string) *folder {
	t.Helper()
	f := newFolder(t)
	for name, source := range examples(t, folders...) {
		f.write(name, source)
	}
	// The versions that Quorumlab requires are already downloaded.
	_, requires, _ := strings.Cut(read(t, repository, "go.mod"), "\nrequire")
	f.write("go.mod", fmt.Sprintf("module example.com/counter\n\ngo 1.27.0\n\nrequire quorumlab v0.0.0\n\nreplace quorumlab => %q\n\nrequire%s",
		f.root, requires))
	f.write("go.sum", read(t, repository, "go.sum"))
	return f
}

// useWorkspace puts the module in a workspace with Quorumlab. Only then does Go reuse this checkout's compiled packages, instead of
// compiling the server and all engines again.
func (f *folder) useWorkspace() {
	f.write("go.work", fmt.Sprintf("go 1.27.0\n\nuse .\nuse %q\n", f.root))
	f.env = append(f.env, "GOWORK="+filepath.Join(f.dir, "go.work"))
}

func (f *folder) write(name, text string) {
	f.t.Helper()
	file := filepath.Join(f.dir, name)
	os.MkdirAll(filepath.Dir(file), 0o777) // WriteFile reports a failure
	if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
		f.t.Fatal(err)
	}
}

// run runs a command in a subfolder, and returns its combined output.
func (f *folder) run(in, program string, args ...string) (string, error) {
	cmd := exec.Command(program, args...)
	cmd.Dir = filepath.Join(f.dir, in)
	cmd.Env = append(cmd.Environ(), f.env...)
	out, err := cmd.CombinedOutput()
	return string(out), err
}

// passes runs the go command, which must succeed.
func (f *folder) passes(args ...string) string {
	f.t.Helper()
	out, err := f.run(".", "go", args...)
	if err != nil {
		f.t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return out
}

// fails runs the go command, which must fail.
func (f *folder) fails(args ...string) string {
	f.t.Helper()
	out, err := f.run(".", "go", args...)
	if err == nil {
		f.t.Fatalf("go %s should fail:\n%s", strings.Join(args, " "), out)
	}
	return out
}

func contains(t *testing.T, out string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(out, want) {
			t.Fatalf("expected %q in:\n%s", want, out)
		}
	}
}
