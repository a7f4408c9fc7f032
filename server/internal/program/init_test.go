package program

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/testinput"
)

func TestInitPrintsTheNextCommandOrWhatIsWrong(t *testing.T) {
	testinput.Packages(t, "-test", "quorumlab/protocols/simtest")
	clone, err := filepath.Abs("../../..")
	if err != nil {
		t.Fatal(err)
	}
	dir := filepath.Join(t.TempDir(), "cmd")
	if err := os.Mkdir(dir, 0o777); err != nil {
		t.Fatal(err)
	}
	t.Chdir(dir)
	if err := os.WriteFile("../go.mod", []byte("module shop\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		args []string
		code int
		want string
	}{
		{nil, 2, "no source given"},
		{[]string{"my", "clone"}, 2, "in quotes"},
		{[]string{clone}, 0, "cd " + filepath.Join("..", "simtests") + "\n    go test ./...\n"},
		{[]string{clone}, 1, "already exists"},
	} {
		code, stdout, stderr := run(t, append([]string{"init"}, c.args...)...)
		if code != c.code || !strings.Contains(stdout+stderr, c.want) {
			t.Errorf("%q: got %d, %q, %q; want %d and %q", c.args, code, stdout, stderr, c.code, c.want)
		}
	}
}
