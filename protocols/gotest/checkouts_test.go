package gotest

import (
	"cmp"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/gotest/internal/seeded"
)

func TestOlderAndAwkwardCheckoutsRunWithTheirOwnLineNumbers(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(*testing.T, tree) string{
		"GOPATH": func(t *testing.T, files tree) string {
			delete(files, "src/go.mod")
			return filepath.Join(files.replace(t, `"course/`, `"`).write(t, "my labs"), "src/raft")
		},
		"relative imports": func(t *testing.T, files tree) string {
			delete(files, "src/go.mod")
			return filepath.Join(files.replace(t, `"course/`, `"../`).write(t, "6.824 (2020)"), "src/raft")
		},
		"Go 1.15 with CRLF and a BOM behind a link": func(t *testing.T, files tree) string {
			files["src/go.mod"] = "module course\r\n\r\ngo 1.15\r\n"
			dir := files.replace(t, `\n`, "\r\n", `^`, "\uFEFF").write(t, "my labs")
			link := filepath.Join(t.TempDir(), "a link")
			must(t, os.Symlink(filepath.Join(dir, "src/raft"), link))
			return link
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tr := buildTester(t, Options{Dir: prepare(t, readTree(t, fixture)), Run: "Snapshots", Seed: 1, Parallel: 1})
			r, err := tr.search(t.Context())
			must(t, err)
			wantPass(t, r)

			// The first place comes from a hook, and the second from a stack trace.
			for _, bug := range []string{"term-back", "panic"} {
				tr.env, tr.Seeds = append(tr.env, "BUG="+bug), seedsMax
				r, err = tr.search(t.Context())
				must(t, err)
				if f, want := failedRun(t, r).Finding, lineWith(t, "wrong: "+bug); f == nil || f.Place != want {
					t.Errorf("%s: want a finding at %s, got %+v", bug, want, f)
				}
			}
		})
	}
}

// refusal returns the error of a Test that can't run.
func refusal(t *testing.T, o Options) string {
	t.Helper()
	r, err := Test(t.Context(), o)
	if err == nil {
		t.Fatalf("want an error, got %s", describe(r))
	}
	return err.Error()
}

func TestAWrongOptionIsRefusedByItsFlag(t *testing.T) {
	for flag, o := range map[string]Options{
		"-run": {Run: "("}, "-seeds": {Seeds: -1}, "-seed": {Seed: math.MaxUint64}, "-parallel": {Parallel: -1}, "-cpu-limit": {CPULimit: time.Millisecond},
	} {
		o.Dir = labDir("raft")
		wantMatch(t, "the error", refusal(t, o), "^"+flag+"[: ]")
	}
}

func TestACheckoutThatCannotRunIsRefusedWithWhatToDo(t *testing.T) {
	t.Parallel()
	const mapReduce = "package mr\n\nimport \"testing\"\n\nfunc TestWordCount(t *testing.T) {}\n"
	for name, c := range map[string]struct {
		dir, run string
		edits    []string
		want     string
	}{
		"no folder":    {dir: "src/paxos", want: `^there is no folder .*paxos; name the folder of a lab`},
		"no tests":     {dir: ".", want: `has no Go tests; name the folder of a lab, such as .*course/src/raft$`},
		"a file":       {dir: "src/raft/raft.go", want: `name the folder of a lab`},
		"MapReduce":    {dir: "src/mr", want: `package mr do not use the course's labrpc.* not for MapReduce`},
		"other labrpc": {edits: []string{`processReq`, "deliver"}, want: `lacks Network.processReq .* restore the course's file`},
		"labrpc that the hooks don't fit": {edits: []string{`function.Call\(\[\]reflect.Value\{receiver, args, reply\}\)`,
			"(struct{ reflect.Value }{function}).Call([]reflect.Value{receiver, args, reply})"},
			want: `builds, but not with Quorumlab's hooks in it; .* restore the course's files`},
		"type error": {edits: []string{`rf.hard.curTerm\+\+`, "rf.hard.curTerm += missing"},
			want: `^cannot build .*:\n(.*\n)*\./` + lineWith(t, "rf.hard.curTerm++") + `:21: undefined: missing`},
		"syntax error": {edits: []string{`rf.hard.curTerm\+\+`, "$0 )"}, want: `^cannot build .*:\n(.*\n)*.*` + lineWith(t, "rf.hard.curTerm++") + `:`},
		"no match":     {run: "3C", want: `^-run 3C matches no test; the tests are TestElectionA, TestAgreementB, .*TestSnapshotsD$`},
		"panic in init": {edits: []string{`const nobody = -1`, `$0; func init() { panic("no log folder") }`},
			want: `^the package stops before any test starts:\npanic: no log folder(.*\n)*.*` + lineWith(t, "const nobody = -1")},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := readTree(t, fixture).replace(t, c.edits...)
			files["src/mr/mr_test.go"] = mapReduce
			text := refusal(t, Options{Dir: filepath.Join(files.write(t, "course"), cmp.Or(c.dir, "src/raft")), Run: c.run})
			wantMatch(t, "the error", text, c.want)
			if !strings.Contains(c.want, "hooks") && (strings.Contains(text, "hooks") || strings.Contains(text, "overlay")) {
				t.Errorf("the error speaks of the hooks:\n%s", text)
			}
		})
	}
}

func TestAMissingOrOtherGoIsRefusedWithWhatToDo(t *testing.T) {
	bin, o := t.TempDir(), Options{Dir: labDir("raft")}
	t.Setenv("PATH", bin)
	wantMatch(t, "the error", refusal(t, o), `not in PATH; install Go from https://go.dev/dl/`)

	// Each go env asks for two values. The second release has the right number, but an empty GOROOT.
	for release, want := range map[string]string{"go1.22.5": "this is go1.22.5", seeded.Release + ".9": "this one differs from it"} {
		script := "#!/bin/sh\ncase $2 in GOROOT) echo '" + bin + "';; *) echo " + release + ";; esac\necho /dev/null\n"
		must(t, os.WriteFile(filepath.Join(bin, "go"), []byte(script), 0o777))
		wantMatch(t, "the error", refusal(t, o), want, `run this command again with GOTOOLCHAIN=go1\.\d+\.0 `)
	}
}
