package host

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"
)

func TestFilesAreSharedAndSurviveAKillButNotAReset(t *testing.T) {
	m := load(t)
	g := startGuest(t, m, 1)
	g.now = time.Minute
	wantEqual(t, g.step("write state 42"), "<nil>\n")
	wantEqual(t, g.step("write /tmp/log text"), "<nil>\n")
	wantEqual(t, g.step("write /dev/stdout text"), "text<nil>\n")
	must(t, g.Kill(t.Context()))

	g = startGuest(t, m, 2)
	wantEqual(t, g.step("read state"), "42 <nil>\n")
	wantEqual(t, g.step("stat /tmp/log"), "2020-01-01 00:01:00 4\n")
	wantText(t, g.step("read "+filepath.ToSlash(program(t, "node.wasm"))), "No such file")
	g.step("write big")
	wantEqual(t, g.step("grow 1000"), "<nil>\n")
	wantText(t, g.step("grow 200000000"), "No space left")

	must(t, m.Reset(t.Context()))
	wantText(t, startGuest(t, m, 1).step("read state"), "No such file")
}

func TestFilesBehaveAsOnLinux(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the expected results come from this machine's file system")
	}
	g := startGuest(t, load(t), 1)
	for seed := range 20 {
		line := fmt.Sprint("files ", seed)
		native := exec.Command(program(t, "node.exe"))
		native.Dir, native.Stdin = t.TempDir(), strings.NewReader(line)
		output, err := native.Output()
		must(t, err)
		got, want := strings.Split(g.ask(line, "done\n"), "\n"), strings.Split(string(output), "\n")
		for i := range want {
			if got[i] != want[i] {
				t.Fatalf("seed %d: after\n%s\ngot %s, want %s", seed, strings.Join(want[max(0, i-10):i], "\n"), got[i], want[i])
			}
		}
	}
}
