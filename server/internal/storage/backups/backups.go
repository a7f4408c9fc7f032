// Package backups keeps a data directory's own daily backups. They protect against a damaged database and a wrong deletion, but not
// against the loss of the disk, so an administrator should copy them elsewhere.
//
// A backup is named for its number and date, as in 000012-2027-01-08.tar.gz, so a wrong clock can't change their order. One that was taken
// while the store had unresolved losses ends in -incomplete.tar.gz, and never displaces the last complete one.
package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"quorumlab/server/internal/storage/disk"
)

const (
	interval = 24 * time.Hour
	kept     = 7

	incomplete = "-incomplete"

	// headroom is the free space under which older backups give way, well before hand-ins would need the reserve.
	headroom = 2 * disk.Reserve
)

var backupName = regexp.MustCompile(`^\d{6}-\d{4}-\d\d-\d\d(` + incomplete + `)?\.tar\.gz$`)

// A Store is the part of [quorumlab/server/rooms/journal.Journal] that is backed up.
type Store interface {
	Backup(context.Context, io.Writer) error
	HasLosses(context.Context) (bool, error)
	Usage(context.Context) (map[string]int64, error)
}

// A Folder holds the backups. Files with other names are left alone.
type Folder string

// In returns the folder of a data directory.
func In(dir string) Folder { return Folder(filepath.Join(dir, "backups")) }

func (f Folder) path(name string) string { return filepath.Join(string(f), name) }

// names lists the backups, oldest first.
func (f Folder) names() (names []string, _ error) {
	entries, err := os.ReadDir(string(f))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, entry := range entries {
		if backupName.MatchString(entry.Name()) {
			names = append(names, entry.Name())
		}
	}
	return names, err
}

// Newest returns when the last backup was taken, or the zero time.
func (f Folder) Newest() time.Time {
	names, _ := f.names()
	if len(names) == 0 {
		return time.Time{}
	}
	info, err := os.Stat(f.path(names[len(names)-1]))
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}

// Tend takes a backup if one is due, and deletes those that are too many or in the way. It returns the new backup's path, or "".
func (f Folder) Tend(ctx context.Context, s Store, now time.Time) (path string, _ error) {
	if now.Sub(f.Newest()).Abs() < interval {
		return "", f.prune(headroom)
	}
	usage, err := s.Usage(ctx)
	if err != nil {
		return "", err
	}
	needed := int64(headroom)
	for _, bytes := range usage {
		needed += 2 * bytes // a working copy and its archive
	}
	if err := f.prune(needed); err != nil {
		return "", err
	}
	if path, err = f.take(ctx, s, now); err != nil {
		return "", err
	}
	return path, f.prune(headroom)
}

func (f Folder) take(ctx context.Context, s Store, now time.Time) (string, error) {
	names, err := f.names()
	if err := errors.Join(err, os.MkdirAll(string(f), 0o700)); err != nil {
		return "", err
	}
	partial := f.path("partial")
	file, err := os.OpenFile(partial, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return "", err
	}
	defer os.Remove(partial)
	if err := errors.Join(s.Backup(ctx, disk.Sparing(file, string(f))), file.Close(), os.Chtimes(partial, now, now)); err != nil {
		return "", err
	}
	hasLosses, err := s.HasLosses(ctx)
	if err != nil {
		return "", err
	}
	number := 0
	if len(names) > 0 {
		number, _ = strconv.Atoi(names[len(names)-1][:6]) // backupName has matched
	}
	name := fmt.Sprintf("%06d-%s", number+1, now.Format(time.DateOnly))
	if hasLosses {
		name += incomplete
	}
	path := f.path(name + ".tar.gz")
	return path, disk.Rename(partial, path)
}

// prune deletes the oldest backups while there are too many, or the disk has fewer free bytes than needed. The newest stays, and so does
// the newest complete one.
func (f Folder) prune(needed int64) error {
	names, err := f.names()
	if len(names) == 0 {
		return err
	}
	newest, lastComplete := names[len(names)-1], ""
	for _, name := range names {
		if !strings.Contains(name, incomplete) {
			lastComplete = name
		}
	}
	left := len(names)
	for _, name := range slices.DeleteFunc(names, func(name string) bool { return name == newest || name == lastComplete }) {
		if left <= kept && disk.Fits(string(f), needed) {
			break
		}
		if err := os.Remove(f.path(name)); err != nil {
			return err
		}
		left--
	}
	return nil
}
