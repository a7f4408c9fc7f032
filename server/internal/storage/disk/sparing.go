package disk

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
)

const (
	// KeptFree is what a backup leaves free. It is above the reserve, or the last backup that fits would leave
	// nothing for meetings and new students.
	KeptFree = Reserve + 64<<20

	// driftMax is how much other programs may write between two readings of one disk's free space.
	driftMax = 16 << 20
)

// Sparing returns a writer to a file that fails rather than leave the disk of the directory store with less than KeptFree.
func Sparing(file *os.File, store string) io.Writer {
	return sparing{file, filepath.Dir(file.Name()), store, Free}
}

type sparing struct {
	file       io.Writer
	dir, store string
	free       func(dir string) (bytes uint64, known bool)
}

// Write recognizes the store's disk by its free space, not its device number: the volumes of btrfs, ZFS and APFS share one pool.
func (s sparing) Write(p []byte) (int, error) {
	here, knownHere := s.free(s.dir)
	there, knownThere := s.free(s.store)
	shared := knownHere && knownThere && max(here, there)-min(here, there) <= driftMax
	if shared && there < KeptFree+uint64(len(p)) {
		return 0, fmt.Errorf("it would leave less than %d MiB free on the disk of %s, which meetings and hand-ins need; "+
			"delete older backups, or save it on another disk", KeptFree>>20, s.store)
	}
	return s.file.Write(p)
}
