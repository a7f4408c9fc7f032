package guest

import (
	"io"

	"quorumlab/protocols/maelstrom/internal/host/memfs"
)

// maxBuffers is how many buffers one read or write may have, as IOV_MAX.
const maxBuffers = 1024

// buffer returns one of an array of iovecs.
func (g *Guest) buffer(array, index uint64) []byte {
	return g.bytes(g.get32(array+8*index), g.get32(array+8*index+4))
}

func (g *Guest) fdRead(d *descriptor, p params) memfs.Errno {
	n, errno := g.read(d, p.u32(1), p.u32(2), d.offset)
	d.offset += int64(n)
	g.put32(p.u32(3), n)
	return errno
}

func (g *Guest) fdPread(d *descriptor, p params) memfs.Errno {
	if errno := d.checkOffset(p.i64(3)); errno != 0 {
		return errno
	}
	n, errno := g.read(d, p.u32(1), p.u32(2), p.i64(3))
	g.put32(p.u32(4), n)
	return errno
}

func (g *Guest) read(d *descriptor, buffers, count uint64, offset int64) (total int, errno memfs.Errno) {
	switch {
	case d.file.Kind == memfs.Directory:
		errno = memfs.ErrIsDir
	case d.rights&rightRead == 0:
		errno = memfs.ErrBadFile
	case count > maxBuffers:
		errno = memfs.ErrInvalid
	case d.file.Kind == memfs.Stdin:
		errno = g.awaitInput(d.flags&flagNonblocking != 0)
	}
	if errno != 0 {
		return 0, errno
	}
	for i := range count {
		if d.file.Kind == memfs.Stdin {
			total += g.readStdin(g.buffer(buffers, i))
		} else {
			total += d.file.ReadAt(g.buffer(buffers, i), offset+int64(total))
		}
	}
	return total, 0
}

func (g *Guest) fdWrite(d *descriptor, p params) memfs.Errno {
	offset := d.offset
	if d.flags&flagAppend != 0 {
		offset = d.file.Size()
	}
	n, errno := g.write(d, p.u32(1), p.u32(2), offset)
	if n > 0 {
		d.offset = offset + int64(n)
	}
	g.put32(p.u32(3), n)
	return errno
}

func (g *Guest) fdPwrite(d *descriptor, p params) memfs.Errno {
	if errno := d.checkOffset(p.i64(3)); errno != 0 {
		return errno
	}
	n, errno := g.write(d, p.u32(1), p.u32(2), p.i64(3))
	g.put32(p.u32(4), n)
	return errno
}

// write returns an error only if it wrote nothing.
func (g *Guest) write(d *descriptor, buffers, count uint64, offset int64) (total int, errno memfs.Errno) {
	if d.rights&rightWrite == 0 {
		return 0, memfs.ErrBadFile
	}
	if count > maxBuffers {
		return 0, memfs.ErrInvalid
	}
	for i := uint64(0); i < count && errno == 0; i++ {
		data := g.buffer(buffers, i)
		errno = g.writeTo(d.file, data, offset+int64(total))
		if errno == 0 {
			total += len(data)
		}
	}
	if total > 0 {
		return total, 0
	}
	return 0, errno
}

func (g *Guest) writeTo(file *memfs.File, data []byte, offset int64) memfs.Errno {
	switch file.Kind {
	case memfs.Null:
	case memfs.Stdout:
		g.writeStdout(data)
	case memfs.Stderr:
		g.writeStderr(data)
	case memfs.Regular:
		defer g.noteResize(file, file.Size())
		return g.machine.files.WriteAt(file, data, offset)
	default:
		return memfs.ErrBadFile
	}
	return 0
}

// noteResize tells the collector that a file's contents may have moved.
func (g *Guest) noteResize(file *memfs.File, oldSize int64) {
	g.machine.collector.poll(int(max(file.Size()-oldSize, oldSize-file.Size())))
}

func (d *descriptor) checkOffset(offset int64) memfs.Errno {
	switch {
	case d.file.Kind > memfs.Null:
		return memfs.ErrNoSeek
	case offset < 0:
		return memfs.ErrInvalid
	}
	return 0
}

func (g *Guest) fdSeek(d *descriptor, p params) memfs.Errno {
	offset := p.i64(1)
	switch p.u32(2) {
	case io.SeekStart:
	case io.SeekCurrent:
		offset += d.offset
	case io.SeekEnd:
		offset += d.file.Size()
	default:
		return memfs.ErrInvalid
	}
	if errno := d.checkOffset(offset); errno != 0 { // an overflow is negative too
		return errno
	}
	d.offset = offset
	g.put64(p.u32(3), offset)
	return 0
}

func (g *Guest) fdTell(d *descriptor, p params) memfs.Errno {
	g.put64(p.u32(1), d.offset)
	return d.checkOffset(d.offset)
}

func (g *Guest) fdFilestatSetSize(d *descriptor, p params) memfs.Errno { return g.resize(d, p.i64(1)) }

func (g *Guest) fdAllocate(d *descriptor, p params) memfs.Errno {
	offset, size := p.i64(1), p.i64(2)
	if min(offset, size, offset+size) < 0 {
		return memfs.ErrInvalid
	}
	return g.resize(d, max(d.file.Size(), offset+size))
}

func (g *Guest) resize(d *descriptor, size int64) memfs.Errno {
	if d.rights&rightWrite == 0 {
		return memfs.ErrInvalid
	}
	defer g.noteResize(d.file, d.file.Size())
	return g.machine.files.Resize(d.file, size)
}
