package testmodule

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

func TestAPastedURLBecomesAModulePath(t *testing.T) {
	for text, want := range map[string]string{ // the module path, the ref, and the URL as it is printed
		"https://git.example/a/lab":              "git.example/a/lab.git  https://git.example/a/lab",
		"https://Git.example/a/b/lab.git/":       "git.example/a/b/lab.git  https://Git.example/a/b/lab.git",
		"https://me:p%40ss@git.example/lab@v1.2": "git.example/lab.git v1.2 https://git.example/lab",
		"git.example/a/lab.git@main":             "git.example/a/lab.git main https://git.example/a/lab.git",
		"git@git.example:a/lab.git@fix/one":      "git.example/a/lab.git fix/one git@git.example:a/lab.git",
		"ssh://git:pw@git.example:2222/~a/lab":   "git.example/~a/lab.git  ssh://git@git.example:2222/~a/lab",
		"git@github.com:OWNER/NAME.git":          "github.com/OWNER/NAME  git@github.com:OWNER/NAME.git",
	} {
		r, err := parseRemote(text)
		if err != nil || !looksLikeURL(text) {
			t.Errorf("%s is not taken for a URL: %v", text, err)
			continue
		}
		if got := r.modulePath() + " " + r.ref + " " + r.shown; got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestABadURLIsRefusedWithoutQuotingIt(t *testing.T) {
	for text, want := range map[string]string{
		"https://me:hunter2/x@git.example/lab":    "percent-encode",
		"https://hunter2/x@git.example/lab":       "full name with a dot",
		"me:hunter2@git.example/lab":              "neither a folder nor a Git URL",
		"ftp://me:hunter2@git.example/lab":        "unknown scheme",
		"https://git.example/lab?token=hunter2":   "not that of a repository",
		"https://github.com/OWNER/NAME/tree/main": "URL@BRANCH",
		"https://me:hunter2@git.example":          "path is empty",
		"https://me:hunter2@git.example/lab@":     "not a branch",
		"git@alias:lab.git":                       "full name with a dot",
	} {
		_, err := chooseSource(&project{}, t.TempDir(), text)
		if err == nil || !strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: got %v, want %q", text, err, want)
		}
	}
}

func TestQuorumlabIsFetchedFromTheURLAsItWasGiven(t *testing.T) {
	for _, c := range []struct{ url, ref, revision string }{
		{"https://git.example/a/lab", "", "trunk"},
		{"https://git.example/a/lab.git", "@fix/one", "fix/one"},
		{"https://me:hunter2@git.example/a/lab.git", "@first", "fix/one"},
		{"git@git.example:a/lab.git", "@trunk", "trunk"},
		{"ssh://git@git.example:2222/a/lab", "@COMMIT", "fix/one"},
	} {
		t.Run(c.ref, func(t *testing.T) {
			isolate(t)
			t.Setenv("GOPRIVATE", "") // init must do without it; GOPROXY is off, and so is the checksum database
			t.Setenv("GOSUMDB", "off")
			lab := stub.write(t, t.TempDir())
			publish(t, lab, c.url)
			run(t, lab, "git", "branch", "fix/one")
			run(t, lab, "git", "tag", "--annotate", "--message=first", "first")
			run(t, lab, "git", "commit", "--quiet", "--allow-empty", "--message=two")
			commit := run(t, lab, "git", "rev-parse", "--short=12", c.revision)

			made := mustInit(t, shop.write(t, t.TempDir()), c.url+strings.Replace(c.ref, "COMMIT", commit, 1))
			written := snapshot(t, made.Dir)
			goMod := written["go.mod"]
			if !strings.Contains(goMod, "quorumlab => git.example/a/lab.git v0.0.0-") || !strings.Contains(goMod, commit) {
				t.Errorf("want commit %s in:\n%s", commit, goMod)
			}
			if strings.Contains(fmt.Sprint(made, written, snapshot(t, os.Getenv("GOMODCACHE"))), "hunter2") {
				t.Error("the password is in the notes, the module or the module cache")
			}
			run(t, made.Dir, "go", "build", "quorumlab/protocols/simtest")
		})
	}
}

func TestGitsOwnErrorsLoseTheCredentials(t *testing.T) {
	isolate(t)
	// Git names the missing folder, and so repeats the rest of the URL.
	run(t, ".", "git", "config", "--global", "url.file://"+t.TempDir()+"/.insteadOf", "https://")
	for _, credentials := range []string{"me:hunter2", "hunter2", "hunter2:x"} {
		url := "https://" + credentials + "@git.example/lab"
		_, err := Init(t.Context(), shop.write(t, t.TempDir()), url)
		if err == nil || !strings.Contains(err.Error(), "***") || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%s: got %v", url, err)
		}
	}
}
