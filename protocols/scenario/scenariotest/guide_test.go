package scenariotest_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

// ownProtocol fails a test of a protocol whose nodes are made outside Quorumlab.
const ownProtocol = `package simtests

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/raft"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestOwn(t *testing.T) {
	p := raft.Protocol
	p.Name, p.Roles = "mine", slices.Clone(p.Roles)
	p.Roles[0].New = func(b engine.Birth) engine.Node { return raft.Protocol.Roles[0].New(b) }
	scenariotest.Run(t, &p, "cluster mine\nexpect leader")
}
`

func TestTheGuidesExampleRunsInAnotherModule(t *testing.T) {
	testinput.Packages(t, ".", "../../raft")
	root, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	guide := read("web/docs/users/scenarios.md")
	blocks := regexp.MustCompile("(?s)```go\n(package simtests.*?)```.*?```\n(.*?)```").FindStringSubmatch(guide)
	if blocks == nil {
		t.Fatal("scenarios.md has no Go example that is followed by its output")
	}
	example, failure := blocks[1], blocks[2]
	if function := example[strings.Index(example, "func Test"):]; !strings.Contains(read("README.md"), function) {
		t.Errorf("README.md lacks the guide's example:\n%s", function)
	}

	dir := t.TempDir()
	for name, text := range map[string]string{
		"go.mod":        fmt.Sprintf("module simtests\ngo 1.26.0\nrequire quorumlab v0.0.0\nreplace quorumlab => %q\n", root),
		"go.sum":        read("go.sum"),
		"guide_test.go": example,
		"wrong_test.go": strings.NewReplacer("is=9", "is=8", "func Test", "func TestWrong").Replace(example),
		"own_test.go":   ownProtocol,
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	cmd := exec.Command("go", "test", "-mod=mod", "-vet=off", "-v")
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "TMPDIR="+t.TempDir())
	out, _ := cmd.CombinedOutput() // two of its tests fail
	wanted := []string{"--- PASS: TestAWrite", "--- FAIL: TestWrong", "--- FAIL: TestOwn", "lacks your protocol mine"}
	for line := range strings.Lines(failure) {
		start, _, _ := strings.Cut(line, "…")
		wanted = append(wanted, strings.TrimSpace(start))
	}
	for _, want := range wanted {
		if !strings.Contains(string(out), want) {
			t.Errorf("expected %q in:\n%s", want, out)
		}
	}
}
