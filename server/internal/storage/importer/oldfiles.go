package importer

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"

	"quorumlab/server/internal/storage/disk"
	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/internal/storage/retention"
	"quorumlab/server/rooms/journal"
)

// Folder is where a data directory keeps the files that were imported.
const Folder = "imported"

// notice is the text of a file that takes the name of the folder of streams. Every earlier release refuses to start on that, where it
// would start empty without it.
const notice = `The data of this directory was imported into a database. This file keeps
earlier releases of Quorumlab from starting here, so leave it in place.

The folder "` + Folder + `" has the files as they were before the import. Unless they
were damaged, the server deletes it after a week of uptime.
`

// A receipt is the document that an import of files leaves.
type receipt struct {
	Fingerprint string `json:"fingerprint"`    // of the files
	Keep        bool   `json:"keep,omitempty"` // they were damaged, so they may have more than was imported

	retention.Mark
}

const (
	receiptOwner = "site"
	receiptName  = "import"
)

func readReceipt(ctx context.Context, j *journal.Journal) (r receipt, _ error) {
	text, err := j.Coursework().Get(ctx, receiptOwner, receiptName)
	if err != nil {
		return r, err
	}
	return r, json.Unmarshal(text, &r)
}

func isReceiptFor(ctx context.Context, j *journal.Journal, fingerprint string) bool {
	r, err := readReceipt(ctx, j)
	return err == nil && r.Fingerprint == fingerprint
}

func (r receipt) store(ctx context.Context, j *journal.Journal) error {
	text, err := json.Marshal(r)
	if err != nil {
		return err
	}
	return j.Coursework().Put(ctx, receiptOwner, receiptName, text)
}

// Sweep deletes the imported files in a journal's directory once their grace period is over, because they hold students' data.
func Sweep(ctx context.Context, j *journal.Journal, up retention.Uptime) error {
	folder := filepath.Join(j.Dir, Folder)
	if j.Dir == "" || !exists(folder) {
		return nil
	}
	r, err := readReceipt(ctx, j)
	if errors.Is(err, journal.ErrNothing) || r.Keep {
		return nil
	}
	if err != nil {
		return err
	}
	switch r.Advance(true, up) {
	case retention.Hide:
		return r.store(ctx, j)
	case retention.Purge:
		j.Log.Info("importer: deleting the imported files", slog.String("folder", folder))
		return os.RemoveAll(folder)
	}
	return nil
}

// exists is also true if that can't be told.
func exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}

func hasStreams(dir string) bool {
	info, err := os.Stat(filepath.Join(dir, natsfiles.StreamsDir))
	return err == nil && info.IsDir()
}

func hasNotice(dir string) bool {
	return exists(filepath.Join(dir, natsfiles.StreamsDir)) && !hasStreams(dir)
}

func setStreamsAside(dir string) error {
	if err := moveAside(dir, natsfiles.RepairsDir, natsfiles.StreamsDir); err != nil {
		return err
	}
	return finishSettingAside(dir)
}

// finishSettingAside can be repeated. The inventory goes last: until there is a notice, it keeps the last release from starting empty.
func finishSettingAside(dir string) error {
	if !exists(filepath.Join(dir, Folder)) {
		return nil
	}
	if err := leaveNotice(dir); err != nil {
		return err
	}
	return moveAside(dir, natsfiles.InventoryFile)
}

// setDatabaseAside leaves the backups, and the databases that repairs have replaced.
func setDatabaseAside(dir string) error {
	if err := leaveNotice(dir); err != nil {
		return err
	}
	const db = journal.DatabaseFile
	return moveAside(dir, db, db+"-wal", db+"-shm", "commits", "ballast")
}

func leaveNotice(dir string) error {
	if hasNotice(dir) {
		return nil
	}
	name := filepath.Join(dir, natsfiles.StreamsDir)
	if err := os.WriteFile(name+".new", []byte(notice), 0o600); err != nil {
		return err
	}
	return disk.Rename(name+".new", name)
}

// moveAside needs no sync: a file that a power failure puts back is moved again.
func moveAside(dir string, names ...string) error {
	for _, name := range names {
		from, to := filepath.Join(dir, name), filepath.Join(dir, Folder, name)
		if !exists(from) {
			continue
		}
		if exists(to) {
			return fmt.Errorf("%w: %s has already been imported, and can't be set aside because %s exists. Move one of them out of %s",
				journal.ErrUnusable, from, to, dir)
		}
		if err := os.MkdirAll(filepath.Dir(to), 0o700); err != nil {
			return err
		}
		if err := os.Rename(from, to); err != nil {
			return fmt.Errorf("the import is complete, but its files could not be set aside: %w", err)
		}
	}
	return nil
}
