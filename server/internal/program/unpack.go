package program

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"quorumlab/server/assets"
	"quorumlab/server/assets/manifest"
	"quorumlab/server/cli"
)

// A program that imports Quorumlab as a module has no built static files, so it extracts them from a released binary.

// errNoSite explains how such a program can get the static files.
var errNoSite = errors.New("the site's static files are missing, because the Go module contains only their sources. " +
	"Put a quorumlab binary of the same version in PATH, or run `make build` in a clone and point a replace directive in go.mod at it")

// unpack defines the command that extracts the static files.
func (m *Main) unpack() (*flag.FlagSet, cli.Action) {
	return flag.NewFlagSet("unpack", flag.ContinueOnError), func(_ context.Context, args []string) int {
		if len(args) != 1 {
			return m.Usage("unpack", "specify one directory to create")
		}
		if err := assets.Unload(args[0]); err != nil {
			return m.Fail("unpack", err)
		}
		return cli.ExitOK
	}
}

// releasedAssets returns the static files of the quorumlab binary in PATH. That binary must come from the same sources as this
// program, because its scripts depend on the pages' markup.
func releasedAssets(ctx context.Context) (*assets.Assets, error) {
	program, err := exec.LookPath("quorumlab")
	if err != nil {
		return nil, errNoSite
	}
	dir, err := unpackCached(ctx, program)
	if err != nil {
		return nil, err
	}
	sources, err := goCommand("list", "-m", "-f", "{{.Dir}}", "quorumlab")
	if err != nil {
		return nil, err
	}
	if err := sameSources(os.DirFS(dir), os.DirFS(strings.TrimSpace(sources))); err != nil {
		return nil, fmt.Errorf("%s: %w", program, err)
	}
	return assets.New(os.DirFS(dir))
}

// unpackCached extracts a binary's static files into the cache, unless they are there already, and returns the directory.
func unpackCached(ctx context.Context, program string) (string, error) {
	is, err := hashFile(program)
	if err != nil {
		return "", err
	}
	kept, err := cacheDir("site")
	if err != nil {
		return "", err
	}
	dir := filepath.Join(kept, is)
	if _, err := os.Stat(dir); err == nil {
		return dir, nil
	}
	part, err := os.MkdirTemp(kept, ".part-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(part)
	made := filepath.Join(part, "site")
	if text, err := exec.CommandContext(ctx, program, "unpack", made).CombinedOutput(); err != nil {
		return "", fmt.Errorf("%s unpack: %w\n%s", program, err, text)
	}
	return dir, errors.Join(os.Rename(made, dir), prune(kept))
}

// sameSources returns an error unless dist was built from sources.
func sameSources(dist, sources fs.FS) error {
	m, err := manifest.Load(dist)
	if err != nil {
		return err
	}
	is, err := manifest.SourcesOf(sources)
	if err == nil && is != m.Sources {
		err = errors.New("its version does not match the quorumlab module in go.mod; build both from the same commit")
	}
	return err
}
