package labs

import (
	"io/fs"
	"os"
	"strings"
)

const solutions = "solutions"

// IsSolution reports whether the folder dir is a lab, and name is one of its solutions.
func IsSolution(files fs.FS, dir, name string) bool {
	return Is(files, dir) && InSolutions(files, dir, name)
}

// InSolutions reports whether name, in the folder dir, is a file below dir/solutions. It compares files as well as names, because links and
// case-insensitive file systems give a file several names.
func InSolutions(files fs.FS, dir, name string) bool {
	if top, _, nested := strings.Cut(name, "/"); nested && strings.EqualFold(top, solutions) {
		return true
	}
	asked, err := fs.Stat(files, dir+"/"+name)
	if err != nil {
		return false
	}
	found := false
	_ = fs.WalkDir(files, dir+"/"+solutions, func(file string, _ fs.DirEntry, _ error) error { // the callback returns no errors
		if info, err := fs.Stat(files, file); err == nil && os.SameFile(asked, info) {
			found = true
		}
		return nil
	})
	return found
}
