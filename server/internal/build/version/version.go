// Package version names a build by the commit that it was built from, such as 2027-01-04-499ff31e.
//
// The go command's own VCS stamp is not used. In a worktree, a submodule or a copy without .git, it is missing or names the
// commit of a surrounding repository.
package version

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// Unknown is the version of a build that has no commit.
const Unknown = "unversioned"

// hashLength is fixed, because Git's own abbreviation depends on the clone, and archive names must not.
const hashLength = 8

// linked is set only by the linker: see [LinkerFlag].
var linked string

// Current returns the version of the running program.
func Current() string { return cmp.Or(linked, Unknown) }

// LinkerFlag returns the flag for -ldflags that makes [Current] return version.
func LinkerFlag(version string) string {
	return "-X=quorumlab/server/internal/build/version.linked=" + version
}

// OfCheckout returns the version of the checkout at root: the commit's date in UTC and its hash, followed by "-modified"
// if there are uncommitted changes. Without .git it returns [Unknown]. So it does if Git fails, after writing why to warnings:
// a missing version is no reason to refuse a build.
func OfCheckout(root string, warnings io.Writer) string {
	version, err := describe(root)
	if err != nil {
		fmt.Fprintf(warnings, "This build is %s, because Git cannot name its commit: %v\n", Unknown, err)
		return Unknown
	}
	return version
}

func describe(root string) (string, error) {
	// Without this check, Git would answer for any repository around root.
	if _, err := os.Stat(filepath.Join(root, ".git")); errors.Is(err, fs.ErrNotExist) {
		return Unknown, nil
	}
	commit, err := git(root, "log", "-1", "--no-show-signature", "--format=%ct %H")
	if err != nil {
		return "", err
	}
	unixTime, hash, _ := strings.Cut(commit, " ")
	seconds, err := strconv.ParseInt(unixTime, 10, 64)
	if err != nil || len(hash) < hashLength {
		return "", fmt.Errorf("git log: expected a time and a hash, got %q", commit)
	}
	changes, err := git(root, "status", "--porcelain", "--untracked-files=normal")
	if err != nil {
		return "", err
	}
	version := time.Unix(seconds, 0).UTC().Format(time.DateOnly) + "-" + hash[:hashLength]
	if changes != "" {
		version += "-modified"
	}
	return version, nil
}

// git returns the output of a command that only reads the repository.
func git(root string, args ...string) (string, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("git", args...)
	cmd.Dir = root
	cmd.Env = append(os.Environ(), "GIT_OPTIONAL_LOCKS=0")
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w\n%s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.TrimSpace(string(out)), nil
}
