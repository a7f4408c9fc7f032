package guest

import "quorumlab/protocols/maelstrom/internal/host/memfs"

const (
	maxPath = 4096

	openCreate, openDirectory, openExclusive, openTruncate = 1 << 0, 1 << 1, 1 << 2, 1 << 3
)

// onPath adapts a function whose first parameter is a directory, and which has a path's address and length from parameter index on.
func onPath(index int, call func(*Guest, memfs.Place, params) memfs.Errno) func(*Guest, params) memfs.Errno {
	return func(g *Guest, p params) memfs.Errno {
		at, errno := g.find(p.u32(0), p.u32(index), p.u32(index+1))
		if errno != 0 {
			return errno
		}
		return call(g, at, p)
	}
}

func (g *Guest) find(directory, path, length uint64) (memfs.Place, memfs.Errno) {
	d := g.descriptor(directory)
	switch {
	case d == nil:
		return memfs.Place{}, memfs.ErrBadFile
	case length > maxPath:
		return memfs.Place{}, memfs.ErrNameTooLong
	}
	g.machine.collector.poll(int(length))
	return g.machine.files.Find(d.file, string(g.bytes(path, length)))
}

func (g *Guest) pathOpen(at memfs.Place, p params) memfs.Errno {
	how, rights, flags := p.u32(4), uint64(p.i64(5)), uint16(p.u32(7))
	number, errno := g.freeNumber()
	if errno != 0 {
		return errno
	}
	file, errno := g.prepare(at, how, rights&rightWrite != 0)
	if errno != 0 {
		return errno
	}
	g.machine.files.Open(file)
	g.descriptors[number] = &descriptor{file: file, rights: rights, flags: flags}
	g.put32(p.u32(8), number)
	return 0
}

// prepare returns the file to open, after creating or truncating it as how says.
func (g *Guest) prepare(at memfs.Place, how uint64, writes bool) (*memfs.File, memfs.Errno) {
	creates, truncates, wantsDirectory := how&openCreate != 0, how&openTruncate != 0, how&openDirectory != 0
	changes := creates || truncates || writes
	switch {
	case creates && wantsDirectory:
		return nil, memfs.ErrInvalid
	case creates && (at.File == nil || how&openExclusive != 0):
		return g.machine.files.Create(at, memfs.Regular)
	case at.File == nil:
		return nil, memfs.ErrNoEntry
	case wantsDirectory && at.File.Kind != memfs.Directory:
		return nil, memfs.ErrNotDir
	case changes && !wantsDirectory && at.File.Kind == memfs.Directory:
		return nil, memfs.ErrIsDir
	case truncates && at.File.Kind == memfs.Regular:
		return at.File, g.machine.files.Resize(at.File, 0)
	}
	return at.File, 0
}

func (g *Guest) pathCreateDirectory(at memfs.Place, _ params) memfs.Errno {
	_, errno := g.machine.files.Create(at, memfs.Directory)
	return errno
}

func (g *Guest) pathRemoveDirectory(at memfs.Place, _ params) memfs.Errno {
	return g.machine.files.Remove(at, true)
}

func (g *Guest) pathUnlinkFile(at memfs.Place, _ params) memfs.Errno {
	return g.machine.files.Remove(at, false)
}

func (g *Guest) pathRename(from memfs.Place, p params) memfs.Errno {
	to, errno := g.find(p.u32(3), p.u32(4), p.u32(5))
	if errno != 0 {
		return errno
	}
	return g.machine.files.Rename(from, to)
}

// pathReadlink says that no file is a link, which is how realpath and os.Root find out.
func (g *Guest) pathReadlink(at memfs.Place, _ params) memfs.Errno {
	if at.File == nil {
		return memfs.ErrNoEntry
	}
	return memfs.ErrInvalid
}
