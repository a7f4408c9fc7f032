package simtest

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

func TestTheGuidesExampleFindsItsBugInAnotherModule(t *testing.T) {
	t.Parallel()
	testinput.Packages(t, ".")
	root, _ := filepath.Abs("../..")
	read := func(name string) string {
		text, err := os.ReadFile(filepath.Join(root, name))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	dir := t.TempDir()
	for name, text := range map[string]string{
		"go.mod":       fmt.Sprintf("module shop\ngo 1.26.0\nrequire quorumlab v0.0.0\nreplace quorumlab => %q\n", root),
		"go.sum":       read("go.sum"),
		"shop_test.go": regexp.MustCompile("(?s)```go\n(package shop.*?)```").FindStringSubmatch(read("protocols/docs/simtest.md"))[1],
	} {
		os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666)
	}
	cmd := exec.Command("go", "test", "-mod=mod", "-vet=off")
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	saved, _ := filepath.Glob(filepath.Join(dir, failuresDir, "TestCheckout-*.txt"))
	if err == nil || !strings.Contains(string(out), "was charged twice") || len(saved) != 1 {
		t.Errorf("got %v and the files %q:\n%s", err, saved, out)
	}
}
