// Package memfs is the file system of a run's guests. It lives in memory, and all that it reports follows from the calls made to it.
//
// It has directories, regular files and a few devices, but no links, owners or permissions. A write is durable at once.
package memfs

import (
	"maps"
	"slices"
	"strings"
)

// An Errno is an error number of WASI preview 1. 0 is success.
type Errno uint16

// The errors of this package, and of the WASI functions above it.
const (
	ErrAgain        Errno = 6
	ErrBadFile      Errno = 8
	ErrBusy         Errno = 10
	ErrExists       Errno = 20
	ErrInvalid      Errno = 28
	ErrIsDir        Errno = 31
	ErrTooManyFiles Errno = 33
	ErrNameTooLong  Errno = 37
	ErrNoEntry      Errno = 44
	ErrNoSpace      Errno = 51
	ErrNoSys        Errno = 52
	ErrNotDir       Errno = 54
	ErrNotEmpty     Errno = 55
	ErrNoSeek       Errno = 70
)

// A Kind is a kind of file. Those from Null on are devices, which the caller implements.
type Kind uint8

const (
	Regular Kind = iota
	Directory
	Null
	Stdin
	Stdout
	Stderr
)

const (
	fileCost = 512 // the bytes of capacity that a file takes even when it is empty
	maxName  = 255
)

// An FS is a file system. Its files take at most its capacity.
type FS struct {
	Root *File

	clock      func() int64 // Unix nanoseconds
	free       int64        // never negative
	lastNumber uint64
}

// A File is an inode. Only this package changes its fields.
type File struct {
	Kind                        Kind
	Number                      uint64 // files are numbered in the order of their creation
	Accessed, Modified, Changed int64  // Unix nanoseconds; reading does not change Accessed, as with Linux's noatime

	data    []byte
	entries map[string]*File // of a directory
	parent  *File            // nil once the file is removed; the root is its own parent
	opens   int              // a removed file keeps its space until this is 0
}

// New returns a file system with /tmp and /dev, which are dated 0. capacity is in bytes, and clock gives Unix nanoseconds.
func New(capacity int64, clock func() int64) *FS {
	fs := &FS{clock: func() int64 { return 0 }, lastNumber: 1}
	fs.Root = &File{Kind: Directory, Number: 1, entries: map[string]*File{}}
	fs.Root.parent = fs.Root
	fs.add(fs.Root, "tmp", Directory)
	dev := fs.add(fs.Root, "dev", Directory)
	for i, name := range []string{"null", "stdin", "stdout", "stderr"} {
		fs.add(dev, name, Null+Kind(i))
	}
	fs.clock, fs.free = clock, capacity
	return fs
}

// An Entry is a name in a directory.
type Entry struct {
	Name string
	File *File
}

// List returns ".", ".." and then the directory's entries in order of name. A removed directory has none.
func (dir *File) List() []Entry {
	if dir.Removed() {
		return nil
	}
	list := []Entry{{".", dir}, {"..", dir.parent}}
	for _, name := range slices.Sorted(maps.Keys(dir.entries)) {
		list = append(list, Entry{name, dir.entries[name]})
	}
	return list
}

// Removed reports whether the file has no name any more.
func (f *File) Removed() bool { return f.parent == nil }

// A Place is where a path leads: a name in a directory, which may or may not have a file.
type Place struct {
	File *File // nil if there is none

	dir       *File
	name      string // "." and ".." always have a File
	mustBeDir bool   // the path ended in a slash
}

// Find follows a path from dir. All but its last element must exist. As on Unix, the root's parent is the root.
func (fs *FS) Find(dir *File, path string) (Place, Errno) {
	if path == "" {
		return Place{}, ErrNoEntry
	}
	if path[0] == '/' {
		dir = fs.Root
	}
	place := Place{File: dir, dir: dir, name: ".", mustBeDir: strings.HasSuffix(path, "/")}
	for name := range strings.FieldsFuncSeq(path, func(r rune) bool { return r == '/' }) {
		switch {
		case place.File == nil || place.File.Removed():
			return Place{}, ErrNoEntry
		case place.File.Kind != Directory:
			return Place{}, ErrNotDir
		case len(name) > maxName:
			return Place{}, ErrNameTooLong
		}
		place.dir, place.name = place.File, name
		place.File = place.dir.child(name)
	}
	if place.mustBeDir && place.File != nil && place.File.Kind != Directory {
		return Place{}, ErrNotDir
	}
	return place, 0
}

func (dir *File) child(name string) *File {
	switch name {
	case ".":
		return dir
	case "..":
		return dir.parent
	}
	return dir.entries[name]
}

// isDots reports whether the place names a directory in a way that can't be removed or renamed.
func (p Place) isDots() bool { return p.name == "." || p.name == ".." }
