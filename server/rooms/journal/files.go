package journal

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/internal/storage/filestore"
)

var (
	// ErrUnusable is returned while files of the embedded store are missing or unreadable. They are left as they are.
	ErrUnusable = filestore.ErrUnusable
	// ErrExternal is returned for an operation on the embedded store's files when the journal uses external servers.
	ErrExternal = errors.New("the data is in external NATS servers, so use their own tools, such as `nats account backup`")
)

// storedStreams describes the embedded store's streams to package filestore.
func storedStreams() []filestore.Stream {
	lasting := func(subject string) bool {
		return strings.Contains(subject, ".code.") || strings.Contains(subject, ".room.") && !isText(subject)
	}
	return []filestore.Stream{
		{Name: streamName, Lists: func(string) bool { return true }},
		{Name: bucketStream, Documents: true, Lists: lasting},
		{Name: courseworkStream, Documents: true, Optional: true, Recent: true, Lists: lasting},
		{Name: buildsStream, Optional: true, Lists: func(string) bool { return false }},
	}
}

// Backup writes a consistent copy of the embedded store, as a gzipped tar archive of a directory named quorumlab-backup. It has everything
// that was acknowledged before the call. Writes pause only while the files are being opened.
func (j *Journal) Backup(w io.Writer) error {
	snapshot, err := j.takeSnapshot()
	if err != nil {
		return err
	}
	defer snapshot.Close()
	report, err := snapshot.Check()
	if err != nil {
		return err
	}
	if !report.Sound() { // a damaged backup must not replace a good one unnoticed
		return errors.New("the store is damaged. Keep your earlier backups, run `quorumlab admin repair`, and then try again")
	}
	return snapshot.WriteArchive(w)
}

func (j *Journal) takeSnapshot() (*filestore.Snapshot, error) {
	if j.server == nil {
		return nil, ErrExternal
	}
	j.server.restarting.Lock()
	defer j.server.restarting.Unlock()
	j.server.changing.Lock()
	defer j.server.changing.Unlock()
	return filestore.Take(j.Dir, storedStreams())
}

// Verify checks every checksum in the embedded store, and returns a sentence for each fault that [Journal.Repair] would deal with.
func (j *Journal) Verify() ([]string, error) {
	snapshot, err := j.takeSnapshot()
	if err != nil {
		return nil, err
	}
	return verify(snapshot)
}

// VerifyDir is like [Journal.Verify] for a directory that is not in use. It changes nothing.
func VerifyDir(dir string) ([]string, error) {
	if isLocked(dir) {
		return nil, fmt.Errorf("a server is using %s", dir)
	}
	snapshot, err := filestore.Take(dir, storedStreams())
	if err != nil {
		return nil, err
	}
	faults, err := verify(snapshot)
	if _, errStore := os.Stat(filepath.Join(dir, "jetstream")); err == nil && errStore != nil {
		return nil, fmt.Errorf("%s has no store", dir)
	}
	return faults, err
}

func verify(snapshot *filestore.Snapshot) (faults []string, err error) {
	defer snapshot.Close()
	report, err := snapshot.Check()
	if err != nil || report.Sound() {
		return nil, err
	}
	for _, d := range report.Damage {
		faults = append(faults, fmt.Sprintf("%s has %d damaged bytes at offset %d.", d.File, d.Size, d.Offset))
	}
	if report.InventoryLost {
		faults = append(faults, "The file named inventory is missing, so other missing data can't be detected. Compare with a backup.")
	}
	if n := len(report.Restorable); n > 0 {
		faults = append(faults, fmt.Sprintf("Missing records that have a second copy: %d. Submissions have none, and may be missing too.", n))
	}
	lost := byOwner(report.Lost)
	for _, owner := range slices.Sorted(maps.Keys(lost)) {
		faults = append(faults, fmt.Sprintf("Data of %s is missing: %s.", owner, strings.Join(lost[owner], ", ")))
	}
	return faults, nil
}

// byOwner groups subjects. It leaves out join codes, which are secret.
func byOwner(subjects []string) map[string][]string {
	names := map[string][]string{}
	for _, subject := range subjects {
		owner, name := splitSubject(subject)
		if owner != "" && !slices.Contains(names[owner], name) {
			names[owner] = append(names[owner], name)
		}
	}
	return names
}

func logRepair(log *slog.Logger, store *filestore.Store) {
	switch {
	case store.IsNew():
		log.Info("journal: the data directory is empty, creating a new store")
	case store.InventoryLost:
		log.Error("journal: the inventory is missing, so other missing data can't be detected; compare with a backup")
	case store.NoInventory:
		log.Warn("journal: the store has no inventory, so missing data can't be detected; this is normal once, after an upgrade")
	}
	if store.Sound() {
		if len(store.Damage) > 0 {
			log.Warn("journal: removed an unfinished write", slog.String("saved", store.Saved))
		}
		return
	}
	log.Error("journal: the store was damaged or incomplete, and has been repaired; check the disk, and run `quorumlab admin verify`",
		slog.Int("restored", len(store.Restorable)), slog.String("saved", store.Saved))
	for _, d := range store.Damage {
		log.Error("journal: removed damaged bytes", slog.String("file", d.File), slog.Int("offset", d.Offset), slog.Int("bytes", d.Size))
	}
	for owner, names := range byOwner(store.Lost) {
		log.Error("journal: data is lost", slog.String("id", owner), slog.String("lost", strings.Join(names, " ")))
	}
}

// Repair restarts the embedded store, which repairs its files. acceptLoss is as in [Config].
func (j *Journal) Repair(ctx context.Context, acceptLoss bool) error {
	if j.server == nil {
		return ErrExternal
	}
	if err := j.server.restart(acceptLoss); err != nil {
		return err
	}
	return j.makeStream(ctx) // the repair may have reset a stream's configuration
}

// Repairs returns how often the embedded store has been found damaged since the journal was opened.
func (j *Journal) Repairs() int {
	if j.server == nil {
		return 0
	}
	return int(j.server.repairs.Load())
}

// Lost reports whether damage to the embedded store has cost a room part of its log, and whether it has cost it votes or documents.
func (j *Journal) Lost(room string) (log, other bool) {
	if j.server == nil {
		return false, false
	}
	inventory := j.server.inventory.Load()
	other = inventory.Lost(streamName, votesSubject(room)) || inventory.Lost(bucketStream, j.beside.subject(roomKeys(room)))
	return inventory.Lost(streamName, logSubject(room)), other
}

// Lost reports whether damage to the embedded store has cost an owner a document that matches names, and was not written again since.
func (b *Bucket) Lost(owner, names string) bool {
	server := b.journal.server
	return server != nil && server.inventory.Load().Lost(b.stream(), b.subject("room."+owner+"."+names))
}

// hides reports whether the embedded server should have returned a document, which it doesn't if the document's checksum is wrong.
func (b *Bucket) hides(ctx context.Context, keys string) bool {
	j := b.journal
	if j.server == nil {
		return false
	}
	if !isText(keys) {
		return j.server.inventory.Load().Expects(b.stream(), b.subject(keys))
	}
	listed, err := j.subjects(ctx, b.stream(), b.subject(keys))
	return err != nil || len(listed) > 0
}

// suspectDamage has the embedded store repaired if a read has failed because a message could not be loaded.
func (j *Journal) suspectDamage(err error) {
	if j.server != nil && errors.Is(err, errUnloaded) {
		j.server.suspect.Store(true)
	}
}

// logLength returns how many messages a room's log is known to have.
func (j *Journal) logLength(room string) int {
	if j.server == nil {
		return 0
	}
	return j.server.inventory.Load().Length(streamName, logSubject(room))
}
