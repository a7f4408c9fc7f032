package main

import (
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/licenses"
	"quorumlab/wasm/modules"
)

// A liveFolder is the directory that the server serves while the site is being built (serve --site). It first holds a provisional build, whose
// modules appear as they are compiled, and then the finished one. No file is removed or changed, so open pages keep working.
type liveFolder struct {
	dir         string
	provisional []manifest.File
}

// begin writes the provisional build. It omits prerendered figures, thumbnails and license texts, which are slow to build and optional.
func (l *liveFolder) begin(web string) error {
	var pending []output
	unique := rand.Text()[:8] // browsers cache a module's path indefinitely, and the content hash is not known yet
	for _, name := range slices.Concat(modules.Names(), modules.Finders(), modules.Starters()) {
		pending = append(pending, output{File: manifest.File{Name: name + ".wasm", Path: name + "-" + unique + ".wasm", Type: manifest.ModuleType, Pending: true}})
	}
	split := len(modules.Names())
	files, err := pageFiles(web, pending[:split], pending[split:], manifest.ProvisionalBuild)
	if err != nil {
		return err
	}
	files = append(files, hashed(licenses.FileName, serverOnly, []byte("[]")), hashed("firsts.json", serverOnly, []byte("{}")))
	for _, f := range files {
		if err := writeFile(filepath.Join(l.dir, f.Path), f.data); err != nil {
			return err
		}
	}
	m := manifestOf(slices.Concat(files, pending), manifest.ProvisionalBuild)
	l.provisional = m.Files
	return m.Write(l.dir)
}

// deliver writes compiled modules under their provisional paths.
func (l *liveFolder) deliver(built []output) error {
	for _, m := range built {
		i := slices.IndexFunc(l.provisional, func(f manifest.File) bool { return f.Name == m.Name })
		if err := writeFile(filepath.Join(l.dir, l.provisional[i].Path), m.data); err != nil {
			return err
		}
	}
	return nil
}

// finish adds the finished build in dist and makes it the current one. The provisional files stay listed, without their names.
func (l *liveFolder) finish(dist string) error {
	m, err := manifest.Load(os.DirFS(dist))
	if err != nil {
		return err
	}
	entries, err := os.ReadDir(dist)
	if err != nil {
		return err
	}
	for _, e := range entries {
		if name := e.Name(); name != manifest.FileName && !strings.HasPrefix(name, ".") {
			if err := linkOrCopy(filepath.Join(dist, name), filepath.Join(l.dir, name)); err != nil {
				return err
			}
		}
	}
	for _, old := range l.provisional {
		if !slices.ContainsFunc(m.Files, func(f manifest.File) bool { return f.Path == old.Path }) {
			old.Name, old.Apart = "", true
			m.Files = append(m.Files, old)
		}
	}
	slices.SortFunc(m.Files, byPath)
	return m.Write(l.dir)
}

// linkOrCopy hard-links or copies a file, so that a running server keeps it when a later build cleans up dist.
func linkOrCopy(from, to string) error {
	if err := os.Link(from, to); err == nil || errors.Is(err, os.ErrExist) { // equal names mean equal content
		return nil
	}
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return writeFile(to, data)
}
