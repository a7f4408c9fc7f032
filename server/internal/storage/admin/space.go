package admin

import (
	"fmt"
	"io"

	"quorumlab/server/internal/storage/disk"
)

const (
	// keptFree is above the reserve, or the last backup that fits would leave nothing for meetings and new students.
	keptFree = disk.Reserve + 64<<20

	// driftMax is how much other programs may write between two readings of one disk's free space.
	driftMax = 16 << 20
)

// A sparing writer writes a file in dir, and fails rather than leave the disk of the directory store with less than keptFree.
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
	if shared && there < keptFree+uint64(len(p)) {
		return 0, fmt.Errorf("it would leave less than %d MiB free on the disk of %s, which meetings and hand-ins need; "+
			"delete older backups, or save it on another disk", keptFree>>20, s.store)
	}
	return s.file.Write(p)
}
