package testmodule

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// A source is where Quorumlab comes from: a [clone], a [remote] or a [pinned] version.
type source interface {
	// modulePath returns the path by which Go downloads it, or "" if it is on disk.
	modulePath() string
	locate(ctx context.Context, t tool) (library, error)
	notes() []string
}

// A library is a copy of Quorumlab on disk, with the directive that selects it.
type library struct {
	replacement
	dir, goLine string
}

// chooseSource interprets the user's argument. A relative path starts from dir.
func chooseSource(parent *project, dir, from string) (source, error) {
	if from == "" {
		return currentSource(parent)
	}
	path := strings.TrimPrefix(from, "file://")
	if _, err := os.Stat(resolve(dir, path)); err == nil {
		return clone{New: moduleVersion{Path: path}, base: dir}, nil
	}
	if looksLikeURL(path) {
		return parseRemote(from)
	}
	if strings.Contains(path, "@") { // it is not quoted, because it may be a mistyped URL with a password
		return nil, errors.New("the source is neither a folder nor a Git URL; only a URL takes @REF, so check out the ref in a clone")
	}
	return nil, fmt.Errorf("the folder %s does not exist; give the path of a clone of Quorumlab, or its Git URL", resolve(dir, path))
}

// currentSource returns the source that the user's module already has.
func currentSource(parent *project) (source, error) {
	for _, r := range slices.Backward(parent.replacements) {
		if r.Old.Path != quorumlab {
			continue
		}
		if r.New.Version == "" {
			return clone(r), nil
		}
		return pinned(r.New), nil
	}
	return nil, ErrNoSource
}

// A clone is a folder.
type clone replacement

func (clone) modulePath() string { return "" }

func (c clone) locate(ctx context.Context, t tool) (library, error) {
	dir := resolve(c.base, c.New.Path)
	return inspect(ctx, t, library{replacement: replacement(c), dir: dir}, dir)
}

func (clone) notes() []string {
	return []string{"simtests/go.mod points at your clone of Quorumlab, so other machines need one at the same path.\n" +
		"With a Git URL as the source, they don't."}
}

// A pinned is a module path with a version or a commit.
type pinned moduleVersion

func (p pinned) modulePath() string { return p.Path }

func (p pinned) locate(ctx context.Context, t tool) (library, error) {
	out, runErr := t.run(ctx, "go", "mod", "download", "-json", moduleVersion(p).String())
	var module struct{ Version, Dir, Error string }
	err := json.Unmarshal([]byte(out), &module)
	switch {
	case module.Error != "":
		err = errors.New(module.Error)
	case runErr != nil:
		err = runErr
	}
	if err != nil {
		return library{}, fmt.Errorf("cannot download Quorumlab: %w\nCheck the ref, or give the path of a clone instead", err)
	}
	return inspect(ctx, t, library{replacement: replacement{New: moduleVersion{p.Path, module.Version}}, dir: module.Dir}, p.Path)
}

func (pinned) notes() []string { return nil }

// inspect checks that lib is Quorumlab, and returns it with its go line. name is what errors call it.
func inspect(ctx context.Context, t tool, lib library, name string) (library, error) {
	const advice = "give Quorumlab's Git URL, or the root folder of a clone"
	if _, err := os.Stat(filepath.Join(lib.dir, "go.mod")); err != nil {
		return library{}, fmt.Errorf("%s is not Quorumlab, because it has no go.mod; %s", name, advice)
	}
	file, err := readGoMod(ctx, t, lib.dir)
	if err != nil {
		return library{}, fmt.Errorf("cannot read the go.mod of %s: %w", name, err)
	}
	if file.Module.Path != quorumlab {
		return library{}, fmt.Errorf("%s is not Quorumlab, but the module %s; %s", name, file.Module.Path, advice)
	}
	if _, err := os.Stat(filepath.Join(lib.dir, "protocols", "simtest")); err != nil {
		return library{}, fmt.Errorf("%s is a version of Quorumlab without package simtest; use a later one", name)
	}
	lib.goLine = file.Go
	return lib, nil
}
