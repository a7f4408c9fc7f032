package prereq

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Node checks that Node.js is installed. Debian's package is too old to recommend.
func Node() error {
	if _, err := LookPath("node"); err != nil {
		return &Missing{Reason: "node is not installed; get it from https://nodejs.org/en/download"}
	}
	return nil
}

// Program returns a check that [LookPath] finds a program. The reason for a skip names the Debian package.
func Program(name, debianPackage string) Check {
	return func() error {
		if _, err := LookPath(name); err != nil {
			return &Missing{Reason: fmt.Sprintf("%s is not installed; on Debian, run `sudo apt-get install -y %s`",
				filepath.Base(name), debianPackage)}
		}
		return nil
	}
}

// LookPath is [exec.LookPath], but tells Go's test cache about each place where the program could be. A cached result
// then ends when the program is installed, upgraded or removed.
func LookPath(name string) (string, error) {
	if filepath.Base(name) != name {
		record(name)
	} else {
		for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
			record(filepath.Join(dir, name))
		}
	}
	return exec.LookPath(name)
}

// record makes a file an input of the test, whether or not it exists. The go command ignores files outside the module,
// but decides that by the path's prefix, so the file is named as "/the/package/../../usr/bin/file".
func record(file string) {
	physical, err := filepath.EvalSymlinks(packageDir)
	if err != nil || !filepath.IsAbs(file) {
		return
	}
	const separator = string(filepath.Separator)
	up := strings.Repeat(separator+"..", strings.Count(physical, separator))
	_, _ = os.Stat(packageDir + up + strings.TrimPrefix(file, filepath.VolumeName(file))) // only the call matters
}
