package localpg

import (
	"cmp"
	"errors"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
)

// ErrNotInstalled says how to install PostgreSQL.
var ErrNotInstalled = errors.New("PostgreSQL is not installed; on Debian, run `sudo apt-get install -y postgresql procps`; " +
	"elsewhere, put the folder with initdb on PATH")

// Find returns the folder of PostgreSQL's programs: that of the initdb on PATH, or else that of Debian's newest version.
func Find() (string, error) {
	if runtime.GOOS == "windows" {
		return "", errors.New("a local PostgreSQL needs Linux or macOS; on Windows, use WSL")
	}
	if _, err := exec.LookPath("pgrep"); err != nil {
		return "", ErrNotInstalled
	}
	if initdb, err := exec.LookPath("initdb"); err == nil {
		initdb, err = filepath.EvalSymlinks(initdb)
		return filepath.Dir(initdb), err
	}
	found, _ := filepath.Glob("/usr/lib/postgresql/*/bin/initdb") // the pattern is valid
	if len(found) == 0 {
		return "", ErrNotInstalled
	}
	return filepath.Dir(slices.MaxFunc(found, cmp.Compare)), nil
}
