package journal

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/internal/storage/disk"
)

// DatabaseFile is the name of the SQLite database in a data directory.
const DatabaseFile = "quorumlab.db"

// files is a data directory, which has:
//
//	quorumlab.db        the database, with its -wal and -shm
//	quorumlab.db.new    a database that is being built, and then .ready until it has replaced the old one
//	commits             the witness: a copy of the number of commits, written after each without a sync
//	damaged/TIME-ID/    a database that a repair has replaced
//
// SQLite takes a damaged or missing WAL for an unfinished write, and a missing database for a new one. Only the witness shows that
// something acknowledged is gone.
type files string

func (f files) path(name string) string { return filepath.Join(string(f), name) }
func (f files) database() string        { return f.path(DatabaseFile) }
func (f files) wal() string             { return f.database() + "-wal" }
func (f files) walIndex() string        { return f.database() + "-shm" }
func (f files) unfinished() string      { return f.database() + ".new" }
func (f files) ready() string           { return f.database() + ".ready" }
func (f files) witness() string         { return f.path("commits") }

// exists is also true if that can't be told.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

func sizeOf(path string) int64 {
	info, err := os.Stat(path)
	if err != nil {
		return 0
	}
	return info.Size()
}

func (f files) size() int64 { return sizeOf(f.database()) + sizeOf(f.wal()) }

// isNew reports whether nothing shows that the directory has had a database.
func (f files) isNew() bool { return !exists(f.database()) && !exists(f.wal()) && !exists(f.witness()) }

// tidy finishes or removes what a crash has interrupted.
func (f files) tidy() error {
	leftovers, err := fs.Glob(os.DirFS(string(f)), backupPattern)
	for _, name := range append(leftovers, filepath.Base(f.unfinished())) {
		err = errors.Join(err, os.RemoveAll(f.path(name)))
	}
	if err != nil || !exists(f.ready()) {
		return err
	}
	return f.install()
}

// buildDatabase writes a new database, with page checksums. It is not synced.
func buildDatabase(path string, commits int64, fill func(*transaction) error) error {
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		return err
	}
	c, err := connect(path, readWrite, `PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA temp_store = MEMORY;
		PRAGMA auto_vacuum = INCREMENTAL`)
	if err != nil {
		return err
	}
	defer c.close()
	if err := cmp.Or(c.EnableChecksums("main"), c.Exec(`BEGIN;`+schema), c.exec(`UPDATE store SET commits = $1`, commits)); err != nil {
		return explain(err)
	}
	if err := newTransaction(c, importing).run(fill); err != nil {
		return err
	}
	return explain(c.Exec(`COMMIT; PRAGMA journal_mode = WAL`))
}

// build prepares a database for install.
func (f files) build(commits int64, fill func(*transaction) error) error {
	defer os.Remove(f.unfinished())
	if err := buildDatabase(f.unfinished(), commits, fill); err != nil {
		return err
	}
	return disk.Rename(f.unfinished(), f.ready())
}

func (f files) replace(commits int64, fill func(*transaction) error) error {
	if err := f.build(commits, fill); err != nil {
		return err
	}
	return f.install()
}

// install moves the old database aside, and the ready one into its place. It can stop anywhere, and be repeated.
func (f files) install() error {
	aside := ""
	for _, path := range []string{f.database(), f.wal(), f.walIndex(), f.witness()} {
		if !exists(path) {
			continue
		}
		if aside == "" {
			err := os.MkdirAll(f.path("damaged"), 0o700)
			if err == nil {
				aside, err = os.MkdirTemp(f.path("damaged"), time.Now().Format("2006-01-02-150405-"))
			}
			if err != nil {
				return err
			}
		}
		if err := os.Rename(path, filepath.Join(aside, filepath.Base(path))); err != nil {
			return err
		}
	}
	return disk.Rename(f.ready(), f.database())
}

// openWitness creates the witness if there is none, as in a new or restored directory.
func (f files) openWitness(commits int64) (*os.File, error) {
	if !exists(f.witness()) {
		partial := f.witness() + ".new"
		if err := os.WriteFile(partial, witnessText(commits), 0o600); err != nil {
			return nil, err
		}
		if err := disk.Rename(partial, f.witness()); err != nil {
			return nil, err
		}
	}
	return os.OpenFile(f.witness(), os.O_WRONLY, 0)
}

func witnessText(commits int64) []byte { return fmt.Appendf(nil, "%019d\n", commits) }

func writeWitness(file *os.File, commits int64) error {
	_, err := file.WriteAt(witnessText(commits), 0)
	return err
}

// witnessed returns how many commits there were, at least.
func (f files) witnessed() (int64, error) {
	text, err := os.ReadFile(f.witness())
	if errors.Is(err, fs.ErrNotExist) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseInt(strings.TrimSpace(string(text)), 10, 64)
	if err != nil || len(text) != len(witnessText(n)) {
		return 0, fmt.Errorf("%s is damaged, so it is not known whether the last writes are lost", f.witness())
	}
	return n, nil
}

// access returns how to read a database that is not open, without changing it.
func (f files) access() string {
	if sizeOf(f.wal()) > 0 {
		return readOnly
	}
	return ignoreWAL
}

// commits reads the number of commits even from a page that fails its checksum.
func (f files) commits(access string) (int64, error) {
	c, err := connect(f.database(), access, lenientPragmas)
	if err != nil {
		return 0, err
	}
	defer c.close()
	return c.commits()
}

// checkComplete returns an error unless the database has every commit that was witnessed.
func (f files) checkComplete() error {
	if _, err := os.Stat(f.database()); err != nil {
		return err
	}
	witnessed, errWitness := f.witnessed()
	commits, err := f.commits(f.access())
	switch {
	case err != nil:
		return fmt.Errorf("%s: %w", f.database(), err)
	case commits < witnessed:
		return fmt.Errorf("the last %d of %d transactions are missing, so %s is damaged or gone, or the database is an older copy",
			witnessed-commits, witnessed, f.wal())
	}
	return errWitness
}
