package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"slices"
	"strings"
)

// changes are the files that differ from a base revision: committed, staged, unstaged, untracked or deleted.
type changes struct {
	paths   []string // sorted, relative to the repository's root, with slashes
	summary string   // one sentence that names the base
}

// findChanges compares the working tree with the commit at which it branched from since. If since is empty, the base is the first
// that exists of the upstream branch, the remote's default branch, main and HEAD.
func findChanges(root, since string) (changes, error) {
	// A prefix means that root merely lies inside some other repository.
	prefix, err := output(root, "git", "rev-parse", "--show-prefix")
	if err == nil && prefix != "" {
		err = fmt.Errorf("%s is not the root of a git repository", prefix)
	}
	if err != nil && since != "" {
		return changes{}, fmt.Errorf("SINCE=%s needs a git checkout: %w", since, err)
	}
	candidates := []string{"@{upstream}", "origin/HEAD", "main", "HEAD"}
	if since != "" {
		candidates = []string{since}
	}
	if err == nil {
		for _, name := range candidates {
			if base, ok := branchPoint(root, name); ok {
				return changesSince(root, name, base)
			}
		}
	}
	if since != "" {
		return changes{}, fmt.Errorf("SINCE=%s is not a commit in this repository; try a branch, a tag or HEAD~1", since)
	}
	return changes{summary: "There is no git history to compare with, so no file counts as changed."}, nil
}

// branchPoint returns the merge base of a revision and HEAD, or the revision itself if a shallow clone has no merge base.
func branchPoint(root, revision string) (commit string, ok bool) {
	commit, err := output(root, "git", "rev-parse", "--verify", "--quiet", "--end-of-options", revision+"^{commit}")
	if err != nil {
		return "", false
	}
	if base, err := output(root, "git", "merge-base", commit, "HEAD"); err == nil {
		return base, true
	}
	return commit, true
}

func changesSince(root, name, base string) (changes, error) {
	// Without rename detection a moved file counts at both of its paths.
	tracked, err := output(root, "git", "diff", "--name-only", "--no-renames", "-z", base, "--")
	if err != nil {
		return changes{}, err
	}
	untracked, err := output(root, "git", "ls-files", "--others", "--exclude-standard", "-z")
	if err != nil {
		return changes{}, err
	}
	paths := strings.FieldsFunc(tracked+untracked, func(r rune) bool { return r == 0 })
	slices.Sort(paths)
	paths = slices.Compact(paths)
	return changes{paths, fmt.Sprintf("%s changed since %s (%.8s).", count(len(paths), "file"), name, base)}, nil
}

// output runs a command in dir and returns what it prints, without the final newline.
func output(dir, name string, args ...string) (string, error) {
	cmd := exec.Command(name, args...)
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", name, args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSuffix(string(out), "\n"), nil
}
