package guest

import (
	"encoding/binary"
	"slices"

	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

const (
	maxDescriptors = 1024

	flagAppend, flagNonblocking = 1 << 0, 1 << 2

	rightRead, rightSeek, rightTell, rightWrite = 1 << 1, 1 << 2, 1 << 5, 1 << 6
	allRights                                   = 1<<30 - 1
)

// A descriptor is an open file.
type descriptor struct {
	file      *memfs.File
	rights    uint64 // only rightRead and rightWrite are enforced
	flags     uint16
	offset    int64         // never negative
	preopened bool          // it is the root, through which the guest finds all paths
	listing   []memfs.Entry // a directory's entries when reading it began, so that removing some skips no others
}

// openStandardFiles opens descriptors 0 to 3. The streams don't depend on /dev, which another guest may have changed.
func (g *Guest) openStandardFiles() {
	const stream = allRights &^ (rightRead | rightWrite | rightSeek | rightTell)
	g.descriptors = []*descriptor{
		{file: &memfs.File{Kind: memfs.Stdin}, rights: stream | rightRead},
		{file: &memfs.File{Kind: memfs.Stdout}, rights: stream | rightWrite},
		{file: &memfs.File{Kind: memfs.Stderr}, rights: stream | rightWrite},
		{file: g.machine.files.Root, rights: allRights &^ rightWrite, preopened: true},
	}
	for _, d := range g.descriptors {
		g.machine.files.Open(d.file)
	}
}

// descriptor returns nil if the number is not open.
func (g *Guest) descriptor(number uint64) *descriptor {
	if number >= uint64(len(g.descriptors)) {
		return nil
	}
	return g.descriptors[number]
}

// freeNumber returns the lowest number that is not open.
func (g *Guest) freeNumber() (int, memfs.Errno) {
	if number := slices.Index(g.descriptors, nil); number >= 0 {
		return number, 0
	}
	if len(g.descriptors) == maxDescriptors {
		return 0, memfs.ErrTooManyFiles
	}
	g.descriptors = append(g.descriptors, nil)
	return len(g.descriptors) - 1, 0
}

func (g *Guest) close(number uint64) {
	if d := g.descriptor(number); d != nil {
		g.machine.files.Close(d.file)
		g.descriptors[number] = nil
	}
}

// onDescriptor adapts a function whose first parameter is a descriptor.
func onDescriptor(call func(*Guest, *descriptor, params) memfs.Errno) func(*Guest, params) memfs.Errno {
	return func(g *Guest, p params) memfs.Errno {
		d := g.descriptor(p.u32(0))
		if d == nil {
			return memfs.ErrBadFile
		}
		return call(g, d, p)
	}
}

// fdNothing is sync and advise, which have nothing to do in memory.
func (g *Guest) fdNothing(*descriptor, params) memfs.Errno { return 0 }

func (g *Guest) fdClose(_ *descriptor, p params) memfs.Errno {
	g.close(p.u32(0))
	return 0
}

func (g *Guest) fdRenumber(d *descriptor, p params) memfs.Errno {
	from, to := p.u32(0), p.u32(1)
	if g.descriptor(to) == nil {
		return memfs.ErrBadFile
	}
	g.descriptors[from] = nil
	g.close(to)
	g.descriptors[to] = d
	return 0
}

func (g *Guest) fdFdstatGet(d *descriptor, p params) memfs.Errno {
	stat := g.zeroed(p.u32(1), 24)
	stat[0] = fileType(d.file)
	binary.LittleEndian.PutUint16(stat[2:], d.flags)
	binary.LittleEndian.PutUint64(stat[8:], d.rights)
	binary.LittleEndian.PutUint64(stat[16:], allRights) // what files opened through it may have
	return 0
}

func (g *Guest) fdFdstatSetFlags(d *descriptor, p params) memfs.Errno {
	d.flags = uint16(p.u32(1))
	return 0
}

func (g *Guest) fdPrestatGet(d *descriptor, p params) memfs.Errno {
	if !d.preopened {
		return memfs.ErrBadFile
	}
	g.put32(p.u32(1), 0) // a directory
	g.put32(p.u32(1)+4, len("/"))
	return 0
}

func (g *Guest) fdPrestatDirName(d *descriptor, p params) memfs.Errno {
	if !d.preopened {
		return memfs.ErrBadFile
	}
	if copy(g.bytes(p.u32(1), p.u32(2)), "/") == 0 {
		return memfs.ErrNameTooLong
	}
	return 0
}
