package program

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"time"

	"quorumlab/server/cli"
	"quorumlab/server/internal/storage/admin"
	"quorumlab/server/internal/storage/importer"
	"quorumlab/server/rooms/journal"
)

// adminOptions holds the flags and arguments of admin.
type adminOptions struct {
	data    string
	verb    string
	args    []string
	request admin.Request

	// Only for import.
	database string
	cluster  importer.Cluster
}

const adminVerbs = "list, delete, extend, teacher-link, verify, repair, backup or import"

// admin defines the command that manages what a server stores.
func (m *Main) admin() (*flag.FlagSet, cli.Action) {
	var o adminOptions
	flags := flag.NewFlagSet("admin", flag.ContinueOnError)
	flags.StringVar(&o.data, "data", "", "DIR")
	flags.Func("until", "", o.setUntil)
	flags.BoolVar(&o.request.AcceptLoss, "accept-loss", false, "")
	o.importFlags(flags)
	return flags, func(ctx context.Context, args []string) int {
		if len(args) == 0 {
			return m.Usage("admin", "expected %s", adminVerbs)
		}
		o.verb, o.args = args[0], args[1:]
		if err := o.check(); err != nil {
			return m.Usage("admin", "%v", err)
		}
		if err := m.administer(ctx, o); err != nil {
			return m.Fail("admin", err)
		}
		return cli.ExitOK
	}
}

// setUntil parses a date, which includes its whole day.
func (o *adminOptions) setUntil(text string) error {
	day, err := time.ParseInLocation(time.DateOnly, text, time.Local)
	if err != nil {
		return errors.New("expected a date as YYYY-MM-DD")
	}
	o.request.Until = day.AddDate(0, 0, 1).Add(-time.Second)
	return nil
}

func (o *adminOptions) check() error {
	switch o.verb {
	case "list", "verify", "repair", "import":
		if len(o.args) > 0 {
			return fmt.Errorf("unexpected argument %q", o.args[0])
		}
	case "delete", "extend", "teacher-link":
		if len(o.args) == 0 {
			return fmt.Errorf("%s needs an ID; `quorumlab admin list` shows them", o.verb)
		}
	case "backup":
		if len(o.args) != 1 {
			return errors.New("backup needs the name of one new file, such as quorumlab.tar.gz")
		}
	default:
		return fmt.Errorf("unknown action %q; expected %s", o.verb, adminVerbs)
	}
	switch dated := !o.request.Until.IsZero(); {
	case o.verb == "extend" && !dated:
		return errors.New("extend needs --until YYYY-MM-DD")
	case o.verb != "extend" && dated:
		return errors.New("--until applies only to `admin extend`")
	case o.verb != "repair" && o.verb != "import" && o.request.AcceptLoss:
		return errors.New("--accept-loss applies only to `admin repair` and `admin import`")
	}
	return o.checkImport()
}

// administer asks the data directory's server. Without one it only reads, so that no file gets the wrong owner.
func (m *Main) administer(ctx context.Context, o adminOptions) error {
	if o.verb == "import" {
		return m.importData(ctx, o)
	}
	dir, err := dataDir(o.data)
	if err != nil {
		return err
	}
	access, err := admin.ReadAccess(dir)
	if err == nil {
		err = m.askServer(ctx, access, o)
	}
	if !errors.Is(err, admin.ErrNoServer) {
		return err
	}
	noServer := fmt.Errorf("%w on %s, according to its admin.json; start or restart the server, or give its directory with --data DIR", err, dir)
	if o.verb != "verify" {
		return noServer
	}
	if damage, found, err := importer.Verify(ctx, dir); found {
		if err != nil {
			return err
		}
		return printOldFileFaults(m.Stdout, damage)
	}
	report, err := journal.VerifyDir(ctx, dir)
	if errors.Is(err, journal.ErrUnusable) {
		return err
	}
	if err != nil {
		return errors.Join(err, noServer)
	}
	return printFileFaults(m.Stdout, report)
}

func (m *Main) askServer(ctx context.Context, access admin.Access, o adminOptions) error {
	switch o.verb {
	case "list":
		listing, err := admin.Call[admin.Listing](ctx, access, o.verb, o.request)
		if err != nil {
			return err
		}
		return printListing(m.Stdout, listing)
	case "verify", "repair":
		verdict, err := admin.Call[admin.Verdict](ctx, access, o.verb, o.request)
		if err != nil {
			return err
		}
		return printVerdict(m.Stdout, verdict)
	case "backup":
		size, err := access.SaveBackup(ctx, o.args[0])
		if err == nil {
			fmt.Fprintf(m.Stdout, "Saved %s (%s).\n", o.args[0], storageSize(size))
		}
		return err
	}
	for _, target := range o.args {
		o.request.Target = target
		item, err := admin.Call[admin.Item](ctx, access, o.verb, o.request)
		if err != nil {
			return err
		}
		printChange(m.Stdout, o.verb, item, access.Site)
	}
	return nil
}
