package memfs

import "bytes"

// Size is 0 for all but regular files.
func (f *File) Size() int64 { return int64(len(f.data)) }

// ReadAt copies what the file has from offset on, which is not negative, and returns how many bytes that was.
func (f *File) ReadAt(buffer []byte, offset int64) int {
	return copy(buffer, f.data[min(offset, f.Size()):])
}

// WriteAt writes all of data to a regular file, or nothing. A gap before offset is filled with zeros.
func (fs *FS) WriteAt(f *File, data []byte, offset int64) Errno {
	switch {
	case offset < 0:
		return ErrInvalid
	case len(data) == 0:
		return 0
	case offset > f.Size()+fs.free: // this also keeps the sum below from overflowing
		return ErrNoSpace
	}
	if errno := fs.Resize(f, max(f.Size(), offset+int64(len(data)))); errno != 0 {
		return errno
	}
	copy(f.data[offset:], data)
	return 0
}

// Resize truncates a regular file, or extends it with zeros.
func (fs *FS) Resize(f *File, size int64) Errno {
	growth := size - f.Size()
	switch {
	case f.Kind != Regular || size < 0:
		return ErrInvalid
	case growth > fs.free:
		return ErrNoSpace
	case growth >= 0:
		f.data = append(f.data, make([]byte, growth)...)
	case size < int64(cap(f.data))/2: // the space that is given back must not stay in use
		f.data = bytes.Clone(f.data[:size])
	default:
		f.data = f.data[:size]
	}
	fs.free -= growth
	fs.touch(f)
	return 0
}

// SetTimes sets two of a file's times, in Unix nanoseconds.
func (fs *FS) SetTimes(f *File, accessed, modified int64) {
	f.Accessed, f.Modified, f.Changed = accessed, modified, fs.clock()
}

func (fs *FS) touch(f *File) { fs.SetTimes(f, f.Accessed, fs.clock()) }
