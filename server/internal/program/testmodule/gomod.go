package testmodule

import (
	"context"
	"path/filepath"
	"strings"
)

// A modFile is the output of go mod edit -json or go work edit -json.
type modFile struct {
	Module  struct{ Path string }
	Go      string
	Require []moduleVersion
	Exclude []moduleVersion
	Replace []replacement
	Use     []struct{ DiskPath string }
}

type moduleVersion struct{ Path, Version string }

// String returns the form that the go command takes.
func (m moduleVersion) String() string {
	if m.Version == "" {
		return m.Path
	}
	return m.Path + "@" + m.Version
}

// A replacement is a replace directive. If New has no version, its path is a folder.
type replacement struct {
	Old, New moduleVersion
	base     string // the absolute folder that a relative New starts from
}

// target returns the right-hand side of the directive, for a go.mod in dir. A relative path stays relative, so that it holds in
// other checkouts.
func (r replacement) target(dir string) string {
	if r.New.Version != "" || filepath.IsAbs(r.New.Path) {
		return r.New.String()
	}
	absolute := resolve(r.base, r.New.Path)
	relative, err := filepath.Rel(dir, absolute)
	if err != nil { // it is on another drive
		return absolute
	}
	relative = filepath.ToSlash(relative)
	if strings.HasPrefix(relative+"/", "../") {
		return relative
	}
	return "./" + relative
}

// resolve returns the absolute form of a path that may be relative to base.
func resolve(base, path string) string {
	if filepath.IsAbs(path) {
		return filepath.Clean(path)
	}
	return filepath.Join(base, path)
}

// readGoMod reads the go.mod in dir.
func readGoMod(ctx context.Context, t tool, dir string) (modFile, error) {
	return readModFile(ctx, t, "mod", filepath.Join(dir, "go.mod"))
}

// readModFile reads a file of the kind "mod" or "work".
func readModFile(ctx context.Context, t tool, kind, path string) (modFile, error) {
	var file modFile
	err := t.goJSON(ctx, &file, kind, "edit", "-json", path)
	for i := range file.Replace {
		file.Replace[i].base = filepath.Dir(path)
	}
	return file, err
}
