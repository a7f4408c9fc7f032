package journal

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"quorumlab/server/internal/storage/disk"
)

// backupPattern names the folders in which backups are put together.
const backupPattern = "backup-*.tmp"

// Backup writes a consistent, verified copy of a SQLite store, as a gzipped tar archive of a directory named quorumlab-backup. The copy is
// a new database with only the current records, so it has nothing that was replaced or deleted. Writes go on meanwhile.
func (j *Journal) Backup(ctx context.Context, w io.Writer) error {
	if j.URL != "" {
		return ErrExternal
	}
	if size := files(j.Dir).size(); !disk.Fits(j.Dir, size+disk.KeptFree) {
		return fmt.Errorf("a backup needs %d MiB in %s for a working copy, besides the %d MiB that meetings and hand-ins need; free some space",
			size>>20+1, j.Dir, disk.KeptFree>>20)
	}
	dir, err := os.MkdirTemp(j.Dir, backupPattern)
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	copied := files(dir).database()
	err = j.transact(ctx, reading, func(from *transaction) error {
		return buildDatabase(copied, 0, func(to *transaction) error {
			return from.each(everything, func(r Record) error { return errors.Join(ctx.Err(), to.put(r)) })
		})
	})
	if err != nil {
		return err
	}
	report, err := VerifyDir(ctx, dir)
	if err == nil && len(report.Damage) > 0 {
		err = fmt.Errorf("the copy is damaged, so check the disk: %s", report.Damage[0])
	}
	if err != nil {
		return err
	}
	return writeArchive(w, copied)
}

func writeArchive(w io.Writer, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	zipped, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}
	const folder = "quorumlab-backup/"
	archive := tar.NewWriter(zipped)
	err = errors.Join(
		archive.WriteHeader(&tar.Header{Typeflag: tar.TypeDir, Name: folder, Mode: 0o700, ModTime: info.ModTime()}),
		archive.WriteHeader(&tar.Header{Name: folder + filepath.Base(path), Mode: 0o600, Size: info.Size(), ModTime: info.ModTime()}))
	if err == nil {
		_, err = io.Copy(archive, f)
	}
	if err != nil {
		return err // without its end, the archive can't be taken for a whole one
	}
	return errors.Join(archive.Close(), zipped.Close())
}
