package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func expectChanges(t *testing.T, root, since, wantBase, wantPaths string) {
	t.Helper()
	got, err := findChanges(root, since)
	if err != nil || strings.Join(got.paths, ",") != wantPaths || !strings.Contains(got.summary, wantBase) {
		t.Errorf("SINCE=%s: got %q, %q, %v; want %s and %q", since, got.paths, got.summary, err, wantPaths, wantBase)
	}
}

func TestChangesAreCountedFromWhereTheBranchLeftItsUpstream(t *testing.T) {
	origin, clone := t.TempDir(), t.TempDir()
	git(t, origin, "init", "--quiet", "--initial-branch=trunk")
	commit(t, origin, map[string]string{".gitignore": "ignored", "edited": "1", "moved": "some text", "deleted": "2", "same": "3"})
	git(t, clone, "clone", "--quiet", origin, ".")
	expectChanges(t, clone, "", "0 files changed since @{upstream}", "")

	commit(t, origin, map[string]string{"upstream only": ""})
	git(t, clone, "fetch", "--quiet")
	commit(t, clone, map[string]string{"committed": ""})
	git(t, clone, "mv", "moved", "renamed")
	write(t, clone, map[string]string{"edited": "one", "new/ü n.txt": "", "ignored": ""})
	if err := os.Remove(filepath.Join(clone, "deleted")); err != nil {
		t.Fatal(err)
	}
	const uncommitted = "deleted,edited,moved,new/ü n.txt,renamed"
	expectChanges(t, clone, "", "@{upstream}", "committed,"+uncommitted)
	expectChanges(t, clone, "HEAD", "HEAD", uncommitted)

	git(t, clone, "switch", "--quiet", "--create", "no-upstream")
	expectChanges(t, clone, "", "origin/HEAD", "committed,"+uncommitted)
	git(t, clone, "remote", "remove", "origin")
	expectChanges(t, clone, "", "since HEAD", uncommitted)
	git(t, clone, "branch", "main", "HEAD~1")
	expectChanges(t, clone, "", "since main", "committed,"+uncommitted)
}

func TestWithoutHistoryNothingCountsAsChanged(t *testing.T) {
	root := t.TempDir()
	write(t, root, map[string]string{"unpacked/file": ""})
	expectChanges(t, root, "", "no git history", "")
	git(t, root, "init", "--quiet")
	expectChanges(t, root, "", "no git history", "")
	commit(t, root, map[string]string{"other": ""})
	write(t, root, map[string]string{"unpacked/new": ""})
	expectChanges(t, filepath.Join(root, "unpacked"), "", "no git history", "")
	t.Setenv("PATH", "")
	expectChanges(t, root, "", "no git history", "")
}

func TestARevisionThatCannotBeUsedIsAnError(t *testing.T) {
	root := t.TempDir()
	if _, err := findChanges(root, "main"); err == nil || !strings.Contains(err.Error(), "SINCE=main needs a git checkout") {
		t.Errorf("without git: got %v", err)
	}
	git(t, root, "init", "--quiet")
	commit(t, root, map[string]string{"file": ""})
	for _, since := range []string{"typo", "--all"} {
		if _, err := findChanges(root, since); err == nil || !strings.Contains(err.Error(), "SINCE="+since+" is not a commit") {
			t.Errorf("%s: got %v", since, err)
		}
	}
}
