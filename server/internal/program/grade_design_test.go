package program

import (
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
)

func TestGradeChecksADesignAndWritesRunsThatReplay(t *testing.T) {
	reference := exercise.Find("rate-limiter").Reference()
	dir := writeFiles(t, map[string]string{"good.txt": reference, "slow.txt": strings.ReplaceAll(reference, " timeout=20ms", ""), "bad.txt": "system\npart a b\n"})
	in := func(name string) string { return filepath.Join(dir, name) }
	for _, c := range []struct {
		args []string
		code int
		want string
	}{
		{[]string{"grade", "design/rate-limiter", in("good.txt"), "--secret", "autumn"}, 0, "7 of 7 runs passed."},
		{[]string{"grade", "design/rate-limiter", in("slow.txt"), "--out", in("runs")}, 1, "FAIL  Other users’ p99 latency: 10"},
		{[]string{"run", in("runs/run-5.txt")}, 1, "expect p99 value=get <= 75ms failed"},
		{[]string{"grade", "design/rate-limiter", in("bad.txt")}, 1, "bad.txt: line 2, column 8: part: expected"},
		{[]string{"grade", "design/rate-limiter", in("none.txt")}, 1, "none.txt"},
		{[]string{"grade", "design/chat", in("good.txt")}, 2, "design/checkout, design/ticket-sale"},
	} {
		if code, stdout, stderr := run(t, c.args...); code != c.code || !strings.Contains(stdout+stderr, c.want) {
			t.Errorf("%q: expected status %d and %q, not %d:\n%s%s", c.args, c.code, c.want, code, stdout, stderr)
		}
	}
}
