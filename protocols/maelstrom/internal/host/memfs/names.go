package memfs

import "strings"

// Create makes an empty regular file or directory.
func (fs *FS) Create(at Place, kind Kind) (*File, Errno) {
	switch {
	case at.File != nil:
		return nil, ErrExists
	case at.mustBeDir && kind != Directory:
		return nil, ErrIsDir
	case fs.free < fileCost:
		return nil, ErrNoSpace
	}
	fs.free -= fileCost
	return fs.add(at.dir, at.name, kind), 0
}

func (fs *FS) add(dir *File, name string, kind Kind) *File {
	fs.lastNumber++
	f := &File{Kind: kind, Number: fs.lastNumber, Accessed: fs.clock(), Modified: fs.clock()}
	if kind == Directory {
		f.entries = map[string]*File{}
	}
	fs.attach(dir, name, f)
	return f
}

func (fs *FS) attach(dir *File, name string, f *File) {
	dir.entries[strings.Clone(name)] = f // the name is part of a path, which may be long
	f.parent, f.Changed = dir, fs.clock()
	fs.touch(dir)
}

func (fs *FS) detach(at Place) {
	delete(at.dir.entries, at.name)
	at.File.parent, at.File.Changed = nil, fs.clock()
	fs.touch(at.dir)
}

// Remove removes an empty directory if directory is set, and otherwise any other file.
func (fs *FS) Remove(at Place, directory bool) Errno {
	switch {
	case at.File == nil:
		return ErrNoEntry
	case directory && at.File.Kind != Directory:
		return ErrNotDir
	case !directory && at.File.Kind == Directory:
		return ErrIsDir
	case at.isDots():
		return ErrInvalid
	case len(at.File.entries) > 0:
		return ErrNotEmpty
	}
	fs.detach(at)
	fs.reclaim(at.File)
	return 0
}

// Rename moves a file, and replaces one of the same kind.
func (fs *FS) Rename(from, to Place) Errno {
	switch {
	case from.File == nil:
		return ErrNoEntry
	case from.isDots() || to.isDots():
		return ErrBusy
	case from.File == to.File:
		return 0
	case to.mustBeDir && from.File.Kind != Directory:
		return ErrNotDir
	}
	for dir := to.dir; dir != fs.Root; dir = dir.parent {
		if dir == from.File {
			return ErrInvalid // a directory can't be moved into itself
		}
	}
	if to.File != nil {
		if errno := fs.Remove(to, from.File.Kind == Directory); errno != 0 {
			return errno
		}
	}
	fs.detach(from)
	fs.attach(to.dir, to.name, from.File)
	return 0
}

// Open keeps a file's contents, even if it is removed, until the matching Close.
func (fs *FS) Open(f *File) { f.opens++ }

// Close ends one Open.
func (fs *FS) Close(f *File) {
	f.opens--
	fs.reclaim(f)
}

func (fs *FS) reclaim(f *File) {
	isDevice := f.Kind >= Null // it never took any space
	if f.Removed() && f.opens == 0 && !isDevice {
		fs.free += fileCost + f.Size()
		f.data = nil
	}
}
