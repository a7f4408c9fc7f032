package program

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"time"

	"quorumlab/server/assets"
	"quorumlab/wasm/modules"
)

// cacheMax is the number of entries that each cache directory keeps.
const cacheMax = 10

// assets returns the site's static files, plus the engines of any user-defined protocols. The files come from the directory
// site, unless it is "".
func (m *Main) assets(ctx context.Context, site string) (files *assets.Assets, err error) {
	if site != "" {
		files, err = siteIn(site)
	} else if files, err = assets.Embedded(); errors.Is(err, assets.ErrNotBuilt) && len(m.own) > 0 {
		files, err = releasedAssets(ctx)
	}
	if err != nil || len(m.own) == 0 {
		return files, err
	}
	if files.Provisional() {
		return nil, fmt.Errorf("--site %s is still being built: try again when `make run` has finished building it", site)
	}
	engines, err := m.ownEngines(ctx)
	if err != nil {
		return nil, err
	}
	return files.With(engines), nil
}

// ownEngines compiles this program's main package to WebAssembly, where it serves its engines to the page. The result is cached
// by the hash of the executable.
func (m *Main) ownEngines(ctx context.Context) ([]byte, error) {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Path == "" || info.Path == "command-line-arguments" {
		return nil, errors.New("cannot compile your engines: this program was built from a file, not a package; use `go run .`")
	}
	executable, err := os.Executable()
	if err != nil {
		return nil, err
	}
	hash, err := hashFile(executable)
	if err != nil {
		return nil, err
	}
	dir, err := cacheDir("engines")
	if err != nil {
		return nil, err
	}
	cached := filepath.Join(dir, hash+".wasm")
	if engines, err := os.ReadFile(cached); err == nil {
		return engines, nil
	}
	fmt.Fprintln(m.Stderr, "Compiling your engines to WebAssembly. This takes a minute or two the first time, and a few seconds after that.")
	part, err := os.MkdirTemp(dir, ".part-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(part)
	built := filepath.Join(part, "own.wasm")
	if err := modules.BuildOwn(ctx, info.Path, built); err != nil {
		return nil, explainMissingGo(err)
	}
	engines, err := os.ReadFile(built)
	if err != nil {
		return nil, err
	}
	return engines, errors.Join(os.Rename(built, cached), prune(dir))
}

// cacheDir creates and returns a subdirectory of the user's cache directory.
func cacheDir(name string) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "quorumlab", name)
	return dir, os.MkdirAll(dir, 0o755)
}

// hashFile returns the first 128 bits of a file's SHA-256 hash, in hex.
func hashFile(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	hash := sha256.New()
	_, err = io.Copy(hash, f)
	return fmt.Sprintf("%x", hash.Sum(nil)[:16]), err
}

// prune removes all but the cacheMax newest entries in dir.
func prune(dir string) error { return keepNewest(dir, "[0-9a-f]*", cacheMax) }

// keepNewest removes all but the n newest of the entries in dir that match a pattern.
func keepNewest(dir, pattern string, n int) error {
	files, err := filepath.Glob(filepath.Join(dir, pattern))
	if err != nil {
		return err
	}
	built := make(map[string]time.Time)
	for _, file := range files {
		if info, err := os.Stat(file); err == nil {
			built[file] = info.ModTime()
		}
	}
	slices.SortFunc(files, func(a, b string) int { return built[b].Compare(built[a]) })
	for _, file := range files[min(len(files), n):] {
		err = errors.Join(err, os.RemoveAll(file))
	}
	return err
}
