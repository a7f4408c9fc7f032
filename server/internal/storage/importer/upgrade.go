package importer

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/internal/storage/natsfiles"
	"quorumlab/server/rooms/journal"
)

// Upgrade imports the files that an earlier release has left in a SQLite journal's own directory, if there are any. Call it before the
// journal is used. If it returns [journal.ErrUnusable], the files are as they were.
func Upgrade(ctx context.Context, j *journal.Journal) error {
	if j.URL != "" {
		return nil
	}
	_, err := readReceipt(ctx, j)
	imported := err == nil || errors.Is(err, journal.ErrLost)
	switch {
	case !imported && !errors.Is(err, journal.ErrNothing):
		return err
	case natsfiles.Exists(j.Dir) && (!imported || hasStreams(j.Dir)):
		j.Log.Info("importer: importing the files of an earlier release", slog.String("data", j.Dir))
		damage, err := fromFiles(ctx, j, j.Dir)
		if errors.Is(err, journal.ErrImported) || errors.Is(err, journal.ErrNotEmpty) {
			return twoStores(j.Dir)
		}
		if err == nil {
			logResult(j, damage)
		}
		return err
	case imported:
		return finishSettingAside(j.Dir)
	case !hasNotice(j.Dir) || j.AcceptLoss:
		return nil
	}
	if owners, err := j.Coursework().Owners(ctx); len(owners) > 0 || err != nil { // a server has used this database
		return err
	}
	return fmt.Errorf("%w: the data of %s was imported into a database that is not there. If that is PostgreSQL, use --database. "+
		"Otherwise restore a backup, or run `quorumlab admin repair --accept-loss` to start empty", journal.ErrUnusable, j.Dir)
}

func twoStores(dir string) error {
	return fmt.Errorf("%w: %s has both %s and the folder %s of an earlier release, and each may have work that the other lacks. "+
		"Nothing was changed. To use the database, move %[4]s and %[5]s out of the directory. "+
		"To import those again, move everything else out of it",
		journal.ErrUnusable, dir, journal.DatabaseFile, natsfiles.StreamsDir, natsfiles.InventoryFile)
}

func logResult(j *journal.Journal, damage []string) {
	folder := slog.String("folder", filepath.Join(j.Dir, Folder))
	if len(damage) == 0 {
		j.Log.Info("importer: imported everything; the old files will be deleted after a week of uptime", folder)
		return
	}
	j.Log.Error("importer: the old files were damaged, so they are kept until you delete them; run `quorumlab admin verify`", folder)
	for _, sentence := range damage {
		j.Log.Error("importer: found damage", slog.String("damage", sentence))
	}
}

func openFiles(dir string) (*natsfiles.Store, error) {
	store, err := natsfiles.Open(dir)
	if err != nil {
		return nil, fmt.Errorf("%w: %w. Nothing was changed. Check the disk and the file's owner", journal.ErrUnusable, err)
	}
	return store, nil
}

// fromFiles imports the files of an earlier release, and sets them aside. The caller has locked their directory.
func fromFiles(ctx context.Context, j *journal.Journal, dir string) (damage []string, _ error) {
	store, err := openFiles(dir)
	if err != nil {
		return nil, err
	}
	err = j.Import(ctx, func(ctx context.Context, put func(journal.Record) error) error {
		if len(store.Risks) > 0 && !j.AcceptLoss {
			return risky(j, store.Risks)
		}
		found, err := convert(ctx, j, store, put)
		if err != nil {
			return err
		}
		for _, sentence := range store.Unnamed {
			if err := j.NoteLoss(ctx, sentence); err != nil {
				return err
			}
		}
		damage = slices.Concat(store.Damage, found)
		return receipt{Fingerprint: store.Fingerprint, Keep: len(damage) > 0}.store(ctx, j)
	})
	if errors.Is(err, journal.ErrImported) && isReceiptFor(ctx, j, store.Fingerprint) {
		damage, err = store.Damage, nil
	}
	if err != nil {
		return nil, err
	}
	return damage, setStreamsAside(dir)
}

func risky(j *journal.Journal, risks []string) error {
	command := "run `quorumlab admin repair --accept-loss` while the server is running"
	if j.URL != "" {
		command = "add --accept-loss"
	}
	return fmt.Errorf("%w: %s Nothing was imported. Put the files back or restore a backup. To import what is left instead, %s",
		journal.ErrUnusable, strings.Join(risks, " "), command)
}
