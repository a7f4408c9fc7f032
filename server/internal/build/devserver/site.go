package devserver

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/andybalholm/brotli"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/livesite"
)

// DraftPath returns the name of a draft's module in the site's directory.
func DraftPath(module string) string { return module + "-DRAFT.wasm" }

// builds are what a site offers. At least one of them is set once the site is open.
type builds struct {
	draft      *manifest.Manifest
	finished   *manifest.Manifest
	pictures   []manifest.File // the newest archives of prerendered figures, which serve until there are newer ones
	showsDraft bool            // whether new pages get the draft
}

// A site is the directory that the server follows.
type site struct {
	builds
	dir      string
	programs string             // a directory beside it, for the server's programs
	written  *manifest.Manifest // the manifest in dir
}

func newSite(parent string) (*site, error) {
	s := &site{dir: filepath.Join(parent, "site"), programs: filepath.Join(parent, "programs")}
	if err := errors.Join(os.Mkdir(s.dir, 0o755), os.Mkdir(s.programs, 0o755)); err != nil {
		return nil, err
	}
	return s, os.WriteFile(filepath.Join(s.dir, livesite.Marker), nil, 0o644)
}

// deliver writes a draft's module, and reports whether it has replaced a different one.
func (s *site) deliver(name string, module []byte) (replaced bool, err error) {
	path := filepath.Join(s.dir, DraftPath(name))
	old, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return false, err
	}
	if bytes.Equal(old, module) {
		return false, nil
	}
	return old != nil, replaceFile(path, module, 0o644)
}

// deliverFinished gives the draft the modules of the finished build.
func (s *site) deliverFinished() error {
	for _, f := range s.finished.Files {
		if f.Type != manifest.ModuleType {
			continue
		}
		packed, err := os.ReadFile(filepath.Join(s.dir, f.Path+".br"))
		if err != nil {
			return err
		}
		module := make([]byte, f.Size)
		if _, err := io.ReadFull(brotli.NewReader(bytes.NewReader(packed)), module); err != nil {
			return fmt.Errorf("%s.br: %w", f.Path, err)
		}
		if _, err := s.deliver(strings.TrimSuffix(f.Name, ".wasm"), module); err != nil {
			return err
		}
	}
	return nil
}

// addFinished takes the files of a finished build from dist, and makes it the one that new pages get.
func (s *site) addFinished(dist string, m *manifest.Manifest) error {
	for _, f := range m.Files {
		for _, name := range storedForms(f) {
			if err := linkOrCopy(filepath.Join(dist, name), filepath.Join(s.dir, name)); err != nil {
				return err
			}
		}
	}
	s.finished, s.showsDraft = m, false
	if _, complete := m.File("firsts.zip"); complete {
		s.pictures = slices.DeleteFunc(slices.Clone(m.Files), func(f manifest.File) bool { return !isPictures(f) })
	}
	return nil
}

func isPictures(f manifest.File) bool { return f.Name == "firsts.zip" || f.Name == "thumbnails.zip" }

// storedForms returns the names under which a finished build stores a file.
func storedForms(f manifest.File) (names []string) {
	if !f.CompressedOnly() {
		names = append(names, f.Path)
	}
	if f.Gz > 0 {
		names = append(names, f.Path+".gz")
	}
	if f.Br > 0 {
		names = append(names, f.Path+".br")
	}
	return names
}

// manifest lists the build that new pages get. It also lists the other build's files, without their names, because
// open pages still load them.
func (b builds) manifest() *manifest.Manifest {
	shown, other := b.finished, b.draft
	if b.showsDraft {
		shown, other = b.draft, b.finished
	}
	m := *shown
	m.Files = slices.Concat(shown.Files, b.pictures)
	if other != nil {
		for _, f := range other.Files {
			f.Name, f.Apart = "", true
			m.Files = append(m.Files, f)
		}
	}
	slices.SortStableFunc(m.Files, func(a, b manifest.File) int { return strings.Compare(a.Path, b.Path) })
	m.Files = slices.CompactFunc(m.Files, func(a, b manifest.File) bool { return a.Path == b.Path }) // keeps the named one
	return &m
}

// write writes the manifest of b, and reports whether it differs from the one that was there.
func (s *site) write(b builds) (changed bool, err error) {
	m := b.manifest()
	if reflect.DeepEqual(m, s.written) {
		return false, nil
	}
	if err := m.Write(s.dir); err != nil {
		return false, err
	}
	s.written = m
	return true, nil
}

// keepProgram copies a program of the server under a name with its hash, and returns that.
func (s *site) keepProgram(file string) (string, error) {
	program, err := os.ReadFile(file)
	if err != nil {
		return "", err
	}
	kept := filepath.Join(s.programs, fmt.Sprintf("quorumlab-%.8x", sha256.Sum256(program)))
	return kept, linkOrCopy(file, kept)
}

// prune removes the files that the manifest no longer lists, and all programs but the one in use.
func (s *site) prune(program string) error {
	keep := map[string]bool{manifest.FileName: true, livesite.Marker: true, filepath.Base(program): true}
	for _, f := range s.written.Files {
		keep[f.Path], keep[f.Path+".gz"], keep[f.Path+".br"] = true, true, true
	}
	for _, dir := range []string{s.dir, s.programs} {
		entries, err := os.ReadDir(dir)
		if err != nil {
			return err
		}
		for _, e := range entries {
			if keep[e.Name()] {
				continue
			}
			if err := os.Remove(filepath.Join(dir, e.Name())); err != nil {
				return err
			}
		}
	}
	return nil
}

// linkOrCopy hard-links or copies a file whose name has a hash of its content, so an existing one is the same.
func linkOrCopy(from, to string) error {
	if _, err := os.Stat(to); err == nil {
		return nil
	}
	if err := os.Link(from, to); err == nil {
		return nil
	}
	data, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return replaceFile(to, data, 0o755) // it may be a program
}

// replaceFile writes a file in one step, so that the server never reads half of it.
func replaceFile(path string, data []byte, mode fs.FileMode) error {
	part := path + ".part"
	if err := os.WriteFile(part, data, mode); err != nil {
		return err
	}
	return os.Rename(part, path)
}
