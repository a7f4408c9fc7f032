package exampletest

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

func TestTheGuidesStepsByHandAndItsExampleFindTheBug(t *testing.T) {
	t.Parallel()
	prereq.Require(t, prereq.Program("sh", "dash"))
	guide, shop := readManual(t), examples(t, "shop")["shop/shop_test.go"]
	f := newFolder(t)
	f.env = append(f.env, "CLONE="+f.root)
	shell := func(in, script string) (string, error) { return f.run(in, "sh", "-ec", script) }

	const goMod = "module example.com/shop\n\ngo 1.24\n"
	f.write("go.mod", goMod)
	f.write("internal/stock/stock.go", "package stock\n")
	// This is the guide's variant for a clone. server/servertest/clonetest runs the same go mod edit with a Git URL.
	steps := strings.Replace(guide.code(t, "simtest.md", "mkdir"), "HOST/PATH/quorumlab.git@main", `"$CLONE"`, 1)
	if out, err := shell(".", steps); err != nil {
		t.Fatalf("%v:\n%s", err, out)
	}
	f.write("simtests/go.sum", read(t, repository, "go.sum")) // saves asking the checksum database
	f.write("simtests/shop/shop_test.go", shop)
	f.write("simtests/shop/stock_test.go", "package shop\n\nimport _ \"example.com/shop/internal/stock\"\n")

	out, err := shell("simtests", guide.code(t, "simtest.md", "go mod tidy"))
	saved, _ := filepath.Glob(filepath.Join(f.dir, "simtests/shop/simtest-failures/TestCheckout-*.txt"))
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
	scripted := regexp.MustCompile(`c.RandomFaults.*`).ReplaceAllLiteralString(shop, lines[1])
	f.write("simtests/shop/shop_test.go", scripted)
	if out, err := shell("simtests", "go test ./..."); err == nil || !strings.Contains(out, "was charged twice") {
		t.Errorf("the regression test gave %v:\n%s", err, out)
	}
	f.write("simtests/shop/shop_test.go", regexp.MustCompile(`n.Failf.*`).ReplaceAllLiteralString(scripted, "return"))
	if out, err := shell("simtests", "go test ./... -simtest.runs=5"); err != nil {
		t.Errorf("after the fix, the regression test gave %v:\n%s", err, out)
	}
	if got := read(t, os.DirFS(f.dir), "go.mod"); got != goMod {
		t.Errorf("the user's go.mod changed to:\n%s", got)
	}
}
