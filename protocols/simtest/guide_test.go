package simtest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
	"quorumlab/protocols/enginetest/testinput"
)

func TestTheGuidesStepsByHandAndItsExampleFindTheBug(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.Program("sh", "dash"))
	testinput.Packages(t, "-test", ".")
	root, _ := filepath.Abs("../..")
	read := func(path ...string) string {
		text, err := os.ReadFile(filepath.Join(path...))
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	guide := read(root, "web/docs/users/simtest.md")
	block := func(start string) string {
		match := regexp.MustCompile("(?s)```\\w+\n(" + start + ".*?)```").FindStringSubmatch(guide)
		if match == nil {
			t.Fatalf("the guide has no code that starts with %q", start)
		}
		return match[1]
	}
	dir := t.TempDir()
	write := func(name, text string) {
		path := filepath.Join(dir, name)
		os.MkdirAll(filepath.Dir(path), 0o777) // WriteFile reports a failure
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	shell := func(in, script string) (string, error) {
		cmd := exec.Command("sh", "-ec", script)
		cmd.Dir = filepath.Join(dir, in)
		cmd.Env = append(cmd.Environ(), "CLONE="+root, "GOWORK=off")
		out, err := cmd.CombinedOutput()
		return string(out), err
	}

	const goMod = "module example.com/shop\n\ngo 1.24\n"
	write("go.mod", goMod)
	write("internal/stock/stock.go", "package stock\n")
	// This is the guide's variant for a clone. server/servertest/clonetest runs the same go mod edit with a Git URL.
	steps := strings.Replace(block("mkdir"), "HOST/PATH/quorumlab.git@main", `"$CLONE"`, 1)
	if out, err := shell(".", steps); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	write("simtests/go.sum", read(root, "go.sum")) // saves asking the checksum database
	write("simtests/shop/shop_test.go", block("package shop"))
	write("simtests/shop/stock_test.go", "package shop\n\nimport _ \"example.com/shop/internal/stock\"\n")

	out, err := shell("simtests", block("go mod tidy"))
	saved, _ := filepath.Glob(filepath.Join(dir, "simtests/shop", failuresDir, "TestCheckout-*.txt"))
	if err == nil || !strings.Contains(out, "was charged twice") || len(saved) != 1 {
		t.Errorf("got %v and the files %q:\n%s", err, saved, out)
	}
	retry := regexp.MustCompile(`retry: (.*)`).FindStringSubmatch(out)
	if retry == nil {
		t.Fatalf("there is no retry command:\n%s", out)
	}
	if out, err := shell(".", retry[1]); err == nil || !strings.Contains(out, "was charged twice") {
		t.Errorf("%s gave %v:\n%s", retry[1], err, out)
	}

	// The printed lines, in place of RandomFaults, fail until the bug is fixed.
	lines := regexp.MustCompile(`(?s)// In place of.*?\n(.*?)\n *saved:`).FindStringSubmatch(out)
	if lines == nil {
		t.Fatalf("there is no regression test:\n%s", out)
	}
	scripted := regexp.MustCompile(`c.RandomFaults.*`).ReplaceAllLiteralString(block("package shop"), lines[1])
	write("simtests/shop/shop_test.go", scripted)
	if out, err := shell("simtests", "go test ./..."); err == nil || !strings.Contains(out, "was charged twice") {
		t.Errorf("the regression test gave %v:\n%s", err, out)
	}
	write("simtests/shop/shop_test.go", regexp.MustCompile(`n.Failf.*`).ReplaceAllLiteralString(scripted, "return"))
	if out, err := shell("simtests", "go test ./... -simtest.runs=5"); err != nil {
		t.Errorf("after the fix, the regression test gave %v:\n%s", err, out)
	}
	if got := read(dir, "go.mod"); got != goMod {
		t.Errorf("the user's go.mod changed to:\n%s", got)
	}
}
