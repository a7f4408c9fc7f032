package main

import (
	"io"
	"path"
	"slices"
	"strings"

	wasi "github.com/tetratelabs/wazero/experimental/sys"
	"github.com/tetratelabs/wazero/sys"
)

// A file is an open file or directory of a mount.
type file struct {
	wasi.File
	mount *mount
	name  string // when it was opened
	inode *inode

	listed bool          // the machine's entries were read, since the directory was opened or rewound
	unread []wasi.Dirent // those that the guest has yet to get, sorted by name
}

func (f *file) Dev() (uint64, wasi.Errno)      { return f.mount.device, 0 }
func (f *file) Ino() (sys.Inode, wasi.Errno)   { return f.inode.number, 0 }
func (f *file) Stat() (sys.Stat_t, wasi.Errno) { return f.mount.forGuest(f.File.Stat()) }

func (f *file) Write(data []byte) (int, wasi.Errno) { return f.wrote(f.File.Write(data)) }

func (f *file) Pwrite(data []byte, offset int64) (int, wasi.Errno) {
	return f.wrote(f.File.Pwrite(data, offset))
}

func (f *file) wrote(n int, errno wasi.Errno) (int, wasi.Errno) {
	if n > 0 {
		f.mount.touch(f.inode)
	}
	return n, errno
}

func (f *file) Truncate(size int64) wasi.Errno {
	errno := f.File.Truncate(size)
	if errno == 0 {
		f.mount.touch(f.inode)
	}
	return errno
}

func (f *file) Utimens(accessed, modified sys.EpochNanos) wasi.Errno {
	f.mount.setTimes(f.inode, accessed, modified)
	return 0
}

// byteOffset tells go vet that Seek is not meant to be io.Seeker's: wazero's returns an Errno.
type byteOffset = int64

func (f *file) Seek(offset byteOffset, whence int) (int64, wasi.Errno) {
	position, errno := f.File.Seek(offset, whence)
	rewinds := offset == 0 && whence == io.SeekStart
	if errno == 0 && rewinds {
		f.listed = false
	}
	return position, errno
}

// Readdir returns the next n entries, or all the rest if n is not positive.
func (f *file) Readdir(n int) ([]wasi.Dirent, wasi.Errno) {
	if !f.listed {
		all, errno := f.File.Readdir(-1)
		if errno != 0 {
			return nil, errno
		}
		slices.SortFunc(all, func(a, b wasi.Dirent) int { return strings.Compare(a.Name, b.Name) })
		f.listed, f.unread = true, all
	}
	if n <= 0 || n > len(f.unread) {
		n = len(f.unread)
	}
	entries := f.unread[:n:n]
	f.unread = f.unread[n:]
	for i := range entries {
		stat, _ := f.mount.Lstat(path.Join(f.name, entries[i].Name)) // if it is gone, the number is 0: unknown
		entries[i].Ino = stat.Ino
	}
	return entries, 0
}
