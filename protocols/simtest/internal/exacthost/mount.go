package main

import (
	"io/fs"
	"path"

	wasi "github.com/tetratelabs/wazero/experimental/sys"
	"github.com/tetratelabs/wazero/experimental/sysfs"
	"github.com/tetratelabs/wazero/sys"
)

// A mount is a folder of the machine, without the metadata that differs between runs or machines. Contents stay on the
// machine's disk. Times, inode numbers and the device number are kept here, for one run.
//
// WASI has no owners or permissions, so those need no hiding.
type mount struct {
	wasi.FS
	device   uint64
	readOnly bool
	clock    func() sys.EpochNanos // the guest's

	inodes  map[machineID]*inode
	lastIno sys.Inode // files are numbered in the order in which the guest meets them
}

// A machineID identifies a file on the machine, under any of its names. A new file may get the ID of a removed one.
type machineID struct{ device, ino uint64 }

// An inode is what the guest sees of a file. Reading does not change accessed, as with Linux's noatime.
type inode struct {
	number                      sys.Inode
	accessed, modified, changed sys.EpochNanos
}

func writableMount(dir string, device uint64, clock func() sys.EpochNanos) *mount {
	return &mount{FS: sysfs.DirFS(dir), device: device, clock: clock, inodes: map[machineID]*inode{}}
}

func readOnlyMount(dir string, device uint64, clock func() sys.EpochNanos) wasi.FS {
	m := writableMount(dir, device, clock)
	m.readOnly = true
	return &sysfs.ReadFS{FS: m}
}

// newInode numbers a file, and replaces any removed file that had its ID.
func (m *mount) newInode(machine sys.Stat_t, at sys.EpochNanos) *inode {
	m.lastIno++
	node := &inode{number: m.lastIno, accessed: at, modified: at, changed: at}
	m.inodes[machineID{machine.Dev, machine.Ino}] = node
	return node
}

// inodeOf dates a file that the guest did not create at the start of its clock.
func (m *mount) inodeOf(machine sys.Stat_t) *inode {
	if node := m.inodes[machineID{machine.Dev, machine.Ino}]; node != nil {
		return node
	}
	return m.newInode(machine, clockStart)
}

// forGuest turns the machine's answer to a stat call into the guest's.
func (m *mount) forGuest(machine sys.Stat_t, errno wasi.Errno) (sys.Stat_t, wasi.Errno) {
	if errno != 0 {
		return sys.Stat_t{}, errno
	}
	node := m.inodeOf(machine)
	guest := sys.Stat_t{
		Dev: m.device, Ino: node.number, Mode: machine.Mode, Nlink: machine.Nlink, Size: machine.Size,
		Atim: node.accessed, Mtim: node.modified, Ctim: node.changed,
	}
	if machine.Mode.IsDir() { // file systems disagree on both
		guest.Size, guest.Nlink = 0, 1
	}
	if m.readOnly { // a checkout's files may be hard links into a cache
		guest.Nlink = 1
	}
	return guest, 0
}

func (m *mount) Stat(name string) (sys.Stat_t, wasi.Errno)  { return m.forGuest(m.FS.Stat(name)) }
func (m *mount) Lstat(name string) (sys.Stat_t, wasi.Errno) { return m.forGuest(m.FS.Lstat(name)) }

func (m *mount) OpenFile(name string, flag wasi.Oflag, perm fs.FileMode) (wasi.File, wasi.Errno) {
	_, errno := m.FS.Stat(name)
	creates := errno == wasi.ENOENT && flag&wasi.O_CREAT != 0
	truncates := flag&wasi.O_TRUNC != 0
	if m.readOnly && (creates || truncates) { // ReadFS allows both together with O_RDONLY
		return nil, wasi.EROFS
	}
	opened, errno := m.FS.OpenFile(name, flag, perm)
	if errno != 0 {
		return nil, errno
	}
	machine, errno := opened.Stat()
	if errno != 0 {
		_ = opened.Close() // the first error says more
		return nil, errno
	}
	if creates {
		m.newInode(machine, m.clock())
		m.touchParent(name)
	}
	node := m.inodeOf(machine)
	if truncates {
		m.touch(node)
	}
	return &file{File: opened, mount: m, name: name, inode: node}, 0
}

func (m *mount) Mkdir(name string, perm fs.FileMode) wasi.Errno {
	return m.created(name, m.FS.Mkdir(name, perm))
}

func (m *mount) Symlink(target, name string) wasi.Errno {
	return m.created(name, m.FS.Symlink(target, name))
}

func (m *mount) Link(from, to string) wasi.Errno {
	return m.changeNames(func() wasi.Errno { return m.FS.Link(from, to) }, from, to)
}

func (m *mount) Rename(from, to string) wasi.Errno {
	return m.changeNames(func() wasi.Errno { return m.FS.Rename(from, to) }, from, from, to)
}

func (m *mount) Unlink(name string) wasi.Errno {
	return m.changeNames(func() wasi.Errno { return m.FS.Unlink(name) }, name, name)
}

func (m *mount) Rmdir(name string) wasi.Errno {
	return m.changeNames(func() wasi.Errno { return m.FS.Rmdir(name) }, name, name)
}

func (m *mount) Utimens(name string, accessed, modified sys.EpochNanos) wasi.Errno {
	machine, errno := m.FS.Stat(name)
	if errno == 0 {
		m.setTimes(m.inodeOf(machine), accessed, modified)
	}
	return errno
}

// created dates a new directory or symbolic link, unless errno says that making it failed.
func (m *mount) created(name string, errno wasi.Errno) wasi.Errno {
	if errno != 0 {
		return errno
	}
	machine, errno := m.FS.Lstat(name)
	if errno == 0 {
		m.newInode(machine, m.clock())
		m.touchParent(name)
	}
	return errno
}

// changeNames calls change, which adds or removes directory entries for the file subject. It dates both.
func (m *mount) changeNames(change func() wasi.Errno, subject string, entries ...string) wasi.Errno {
	machine, errno := m.FS.Lstat(subject)
	if errno == 0 {
		errno = change()
	}
	if errno != 0 {
		return errno
	}
	m.inodeOf(machine).changed = m.clock()
	for _, name := range entries {
		m.touchParent(name)
	}
	return 0
}

func (m *mount) touchParent(name string) {
	if parent, errno := m.FS.Stat(path.Dir(path.Clean(name))); errno == 0 {
		m.touch(m.inodeOf(parent))
	}
}

func (m *mount) touch(node *inode) { m.setTimes(node, wasi.UTIME_OMIT, m.clock()) }

func (m *mount) setTimes(node *inode, accessed, modified sys.EpochNanos) {
	if accessed != wasi.UTIME_OMIT {
		node.accessed = accessed
	}
	if modified != wasi.UTIME_OMIT {
		node.modified = modified
	}
	node.changed = m.clock()
}
