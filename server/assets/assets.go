// Package assets holds what a browser loads (modules, scripts, styles, fonts, the icon), embedded as `make build` made
// it, and answers requests for it.
//
// Each name bears a hash of its content, so a browser may keep an answer for good, and each file was compressed when
// it was built, so that serving one is copying bytes.
//
// Who has Go alone builds the program without them: then Embedded says how they are made, and Build is "".
package assets

import (
	"archive/zip"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// ErrNotBuilt is what Embedded returns in a program that was built before `make build` had made its assets.
var ErrNotBuilt = errors.New("this program was built without the site. Run `make run` in a clone of Quorumlab to build and serve it")

// Assets are the files of one asset build.
type Assets struct {
	manifest *manifest.Manifest
	files    map[string]file // by Path
}

// Embedded returns the assets that this binary was built with, or ErrNotBuilt.
func Embedded() (*Assets, error) {
	dist := dist()
	if _, err := fs.Stat(dist, manifest.FileName); errors.Is(err, fs.ErrNotExist) {
		return nil, ErrNotBuilt
	}
	return Open(dist)
}

// Unload writes the files that this binary was built with into a new folder, or returns ErrNotBuilt.
func Unload(dir string) error {
	a, err := Embedded()
	if err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	if err := os.CopyFS(dir, dist()); err != nil {
		return err
	}
	for _, f := range a.files {
		if !f.CompressedOnly() {
			continue
		}
		plain, err := f.read(accept.Identity)
		if err != nil {
			return err
		}
		if err := os.WriteFile(filepath.Join(dir, f.Path), plain, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// Build is the id of the build that this binary carries; "" when it was built without one.
func Build() string {
	m, err := manifest.Load(dist())
	if err != nil {
		return ""
	}
	return m.Build
}

func dist() fs.FS {
	files, err := fs.Sub(embedded, "dist")
	if err != nil {
		panic(err) // "dist" is a valid path
	}
	return files
}

// Open returns the assets of dist. It reads a file each time that file is used, so dist must stay available.
func Open(dist fs.FS) (*Assets, error) {
	m, err := manifest.Load(dist)
	if err != nil {
		return nil, fmt.Errorf("assets: %w", err)
	}
	a := &Assets{m, make(map[string]file)}
	for _, f := range m.Files {
		if a.files[f.Path], err = locate(dist, f, m.Quality); err != nil {
			return nil, fmt.Errorf("assets: %w", err)
		}
	}
	return a, nil
}

// New reads the assets of dist into memory.
func New(dist fs.FS) (*Assets, error) {
	a, err := Open(dist)
	if err != nil {
		return nil, err
	}
	for _, f := range a.files {
		for encoding := range f.bodies {
			data, err := f.read(encoding)
			if err != nil {
				return nil, fmt.Errorf("assets: %w", err)
			}
			f.bodies[encoding] = body{data: data}
		}
	}
	return a, nil
}

// Provisional reports whether some modules are still being compiled. Such assets have no build ID, so no room can be opened with them.
func (a *Assets) Provisional() bool { return a.manifest.Build == manifest.ProvisionalBuild }

// Build is the id of the build: the SHA-256 over all WASM modules.
func (a *Assets) Build() string { return a.manifest.Build }

// URL returns the address of the file called name ("quorum-lab.js").
func (a *Assets) URL(name string) (string, error) {
	f, ok := a.manifest.File(name)
	if !ok {
		return "", fmt.Errorf("assets: %s is missing from the output of `make build`", name)
	}
	// What others import may bear the same name: then nobody knows which of them a page gets.
	if i := slices.IndexFunc(a.manifest.Files, func(other manifest.File) bool { return other.Name == name && other.Path != f.Path }); i >= 0 {
		return "", fmt.Errorf("assets: %s and %s are both named %s: rename one of the source files", f.Path, a.manifest.Files[i].Path, name)
	}
	return f.URL(), nil
}

// Fonts returns the addresses of the faces that a first paint needs: all but italics, which few pages have.
func (a *Assets) Fonts() []string {
	var urls []string
	for _, f := range a.manifest.Files {
		if f.Type == "font/woff2" && !strings.Contains(f.Name, "italic") {
			urls = append(urls, f.URL())
		}
	}
	return urls
}

// Needs returns the addresses of what the script called name imports as it is loaded, and, each once, of those parts that it
// loads at once on some pages, with what they import.
func (a *Assets) Needs(name string, parts ...string) []string {
	f, _ := a.manifest.File(name)
	paths := slices.Clone(f.Needs)
	for _, part := range parts {
		f, _ := a.manifest.File(part)
		paths = append(append(paths, f.Path), f.Needs...)
	}
	var urls []string
	for _, path := range paths {
		if url := manifest.URLPrefix + path; !slices.Contains(urls, url) {
			urls = append(urls, url)
		}
	}
	return urls
}

// Data returns the content of the file called name: what the build made for the server to read.
func (a *Assets) Data(name string) ([]byte, error) {
	f, ok := a.manifest.File(name)
	if !ok {
		return nil, fmt.Errorf("assets: %s is missing from the output of `make build`", name)
	}
	return a.files[f.Path].read(accept.Identity)
}

// Archive opens the zip file called name without reading it into memory. If there is none, the error is fs.ErrNotExist.
func (a *Assets) Archive(name string) (*zip.Reader, error) {
	f, ok := a.manifest.File(name)
	if !ok {
		return nil, fmt.Errorf("assets: %s: %w", name, fs.ErrNotExist)
	}
	c, err := a.files[f.Path].open(accept.Identity) // closed when the archive is collected
	if err != nil {
		return nil, fmt.Errorf("assets: %w", err)
	}
	return zip.NewReader(c, int64(f.Size))
}
