package guest

import (
	"encoding/binary"

	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

// fileType returns WASI's. It has none for a pipe, and the streams are not character devices, which programs take for terminals.
func fileType(file *memfs.File) byte {
	const unknown, characterDevice, directory, regular = 0, 2, 3, 4
	switch file.Kind {
	case memfs.Regular:
		return regular
	case memfs.Directory:
		return directory
	case memfs.Null:
		return characterDevice
	}
	return unknown
}

func (g *Guest) fdFilestatGet(d *descriptor, p params) memfs.Errno { return g.stat(d.file, p.u32(1)) }

func (g *Guest) pathFilestatGet(at memfs.Place, p params) memfs.Errno {
	return g.stat(at.File, p.u32(4))
}

func (g *Guest) stat(file *memfs.File, address uint64) memfs.Errno {
	if file == nil {
		return memfs.ErrNoEntry
	}
	const device = 1
	links := int64(1)
	if file.Removed() {
		links = 0
	}
	fields := [...]int64{
		device, int64(file.Number), int64(fileType(file)), links, file.Size(), file.Accessed, file.Modified, file.Changed,
	}
	for i, field := range fields {
		g.put64(address+8*uint64(i), field)
	}
	return 0
}

func (g *Guest) fdFilestatSetTimes(d *descriptor, p params) memfs.Errno {
	return g.setTimes(d.file, p.i64(1), p.i64(2), p.u32(3))
}

func (g *Guest) pathFilestatSetTimes(at memfs.Place, p params) memfs.Errno {
	return g.setTimes(at.File, p.i64(4), p.i64(5), p.u32(6))
}

// setTimes has two flags for each time: set it to the given value, or to now.
func (g *Guest) setTimes(file *memfs.File, accessed, modified int64, flags uint64) memfs.Errno {
	if file == nil {
		return memfs.ErrNoEntry
	}
	choose := func(flags uint64, given, old int64) int64 {
		switch {
		case flags&1 != 0:
			return given
		case flags&2 != 0:
			return g.wallClock()
		}
		return old
	}
	g.machine.files.SetTimes(file, choose(flags, accessed, file.Accessed), choose(flags>>2, modified, file.Modified))
	return 0
}

// fdReaddir fills a buffer with the entries from a cookie on, which is an index. The last entry may be cut short.
func (g *Guest) fdReaddir(d *descriptor, p params) memfs.Errno {
	if d.file.Kind != memfs.Directory {
		return memfs.ErrNotDir
	}
	buffer, cookie := g.bytes(p.u32(1), p.u32(2)), uint64(p.i64(3))
	if cookie == 0 || d.listing == nil {
		d.listing = d.file.List()
		g.machine.collector.poll(100 * len(d.listing))
	}
	used := 0
	for i := cookie; i < uint64(len(d.listing)) && used < len(buffer); i++ {
		entry := d.listing[i]
		var header [24]byte
		binary.LittleEndian.PutUint64(header[:], i+1)
		binary.LittleEndian.PutUint64(header[8:], entry.File.Number)
		binary.LittleEndian.PutUint32(header[16:], uint32(len(entry.Name)))
		header[20] = fileType(entry.File)
		used += copy(buffer[used:], header[:])
		used += copy(buffer[used:], entry.Name)
	}
	g.put32(p.u32(4), used)
	return 0
}
