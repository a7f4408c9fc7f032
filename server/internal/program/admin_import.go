package program

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"path/filepath"
	"time"

	"quorumlab/server/internal/storage/importer"
	"quorumlab/server/rooms/journal"
)

// connectTime is how long an import waits for PostgreSQL.
const connectTime = 15 * time.Second

func (o *adminOptions) importFlags(f *flag.FlagSet) {
	f.StringVar(&o.database, "database", "", "")
	f.StringVar(&o.cluster.URL, "nats", "", "")
	f.StringVar(&o.cluster.Creds, "nats-creds", "", "FILE")
	f.StringVar(&o.cluster.CA, "nats-ca", "", "FILE")
	f.StringVar(&o.cluster.Cert, "nats-cert", "", "FILE")
	f.StringVar(&o.cluster.Key, "nats-key", "", "FILE")
}

func (o *adminOptions) checkImport() error {
	hasNATSFlag := o.cluster != importer.Cluster{}
	switch {
	case o.verb != "import" && (hasNATSFlag || o.database != ""):
		return errors.New("--database and the --nats flags apply only to `admin import`; the other actions find their server through --data")
	case o.verb != "import":
		return nil
	case hasNATSFlag && o.cluster.URL == "":
		return errors.New("--nats-creds, --nats-ca, --nats-cert and --nats-key require --nats URL")
	case (o.cluster.Cert == "") != (o.cluster.Key == ""):
		return errors.New("--nats-cert and --nats-key must be used together")
	case !hasNATSFlag && o.database == "":
		return errors.New("import needs --nats URL or --database URL; a server imports its own directory when it starts")
	case hasNATSFlag && o.request.AcceptLoss:
		return errors.New("--accept-loss applies to a directory, and not to --nats")
	}
	return checkDatabase(o.database)
}

// importData fills a new database from a NATS cluster, or from a data directory.
func (m *Main) importData(ctx context.Context, o adminOptions) error {
	j, err := m.openTarget(ctx, o)
	if err != nil {
		return err
	}
	defer j.Close()
	if o.cluster.URL != "" {
		damage, err := importer.FromCluster(ctx, j, o.cluster)
		if err != nil {
			return err
		}
		fmt.Fprintln(m.Stdout, "Imported the NATS cluster. It still has students' data, so delete its streams once the new site works.")
		return printImportDamage(m.Stdout, damage)
	}
	dir, err := dataDir(o.data)
	if err != nil {
		return err
	}
	if err := checkOwner(dir); err != nil {
		return err
	}
	damage, err := importer.FromDirectory(ctx, j, dir)
	if err != nil {
		return err
	}
	fmt.Fprintf(m.Stdout, "Imported %s, and moved its files to %s. Start the server with the same --database and --data.\n",
		dir, filepath.Join(dir, importer.Folder))
	return printImportDamage(m.Stdout, damage)
}

func (m *Main) openTarget(ctx context.Context, o adminOptions) (_ *journal.Journal, err error) {
	log := slog.New(slog.NewTextHandler(m.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
	config := journal.Config{URL: o.database, Log: log, AcceptLoss: o.request.AcceptLoss}
	if o.database == "" {
		if config.Dir, err = prepareData(o.data); err != nil {
			return nil, err
		}
		if err := checkOwner(config.Dir); err != nil {
			return nil, err
		}
		found, err := importer.HasStore(ctx, config.Dir)
		if err != nil {
			return nil, err
		}
		if found {
			return nil, fmt.Errorf("%s already has classes or rooms; import into a new directory with --data DIR", config.Dir)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, connectTime)
	defer cancel()
	return journal.Open(ctx, config)
}

// printImportDamage returns an error if there is any.
func printImportDamage(w io.Writer, damage []string) error {
	for _, sentence := range damage {
		fmt.Fprintln(w, sentence)
	}
	if len(damage) > 0 {
		return errors.New("the source was damaged, and the rest of it is imported. " +
			"Start the server, and run `quorumlab admin verify` to see whose work is affected")
	}
	return nil
}

// printOldFileFaults reports on an earlier release's files, and returns an error if they are damaged.
func printOldFileFaults(w io.Writer, damage []string) error {
	for _, sentence := range damage {
		fmt.Fprintln(w, sentence)
	}
	if len(damage) > 0 {
		return errors.New("these files of an earlier release are damaged. Restore a backup, or start the server to import what is certain")
	}
	fmt.Fprintln(w, "No damage found in these files of an earlier release. The server imports them when it starts.")
	return nil
}
