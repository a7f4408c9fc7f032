package program

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"

	"quorumlab/server/catalog"
	"quorumlab/server/cli"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/internal/program/staticsite"
	server "quorumlab/server/routes"
)

// exportOptions holds the flags of export.
type exportOptions struct {
	url     string
	lessons string // directory of custom lessons; "" for none
	site    string // directory of static files; "" for the built-in ones
}

// export defines the command that writes the site as static files.
func (m *Main) export() (*flag.FlagSet, cli.Action) {
	var o exportOptions
	flags := flag.NewFlagSet("export", flag.ContinueOnError)
	flags.StringVar(&o.url, "url", "", "")
	flags.StringVar(&o.lessons, "lessons", "", "DIR")
	flags.StringVar(&o.site, "site", "", "DIR")
	return flags, func(ctx context.Context, args []string) int {
		if len(args) != 1 || args[0] == "" {
			return m.Usage("export", "specify one directory to write the site to")
		}
		address, err := staticsite.ParseAddress(o.url)
		if err != nil {
			return m.Usage("export", "--url %v", err)
		}
		s, err := m.staticServer(ctx, o, address)
		if err != nil {
			return m.Fail("export", err)
		}
		progress := newExportProgress(m.Stderr)
		report, err := staticsite.Write(ctx, args[0], staticsite.Site{Server: s, Address: address, Progress: progress.show})
		progress.clear()
		if errors.Is(err, context.Canceled) {
			err = fmt.Errorf("interrupted; %s was not changed", args[0])
		}
		if err != nil {
			return m.Fail("export", err)
		}
		m.reportExport(args[0], address, report)
		return cli.ExitOK
	}
}

// staticServer returns the server whose pages are exported. It has no rooms and never listens.
func (m *Main) staticServer(ctx context.Context, o exportOptions, address staticsite.Address) (*server.Server, error) {
	own, err := m.exportedLessons(o.lessons)
	if err != nil {
		return nil, err
	}
	files, err := m.assets(ctx, o.site)
	if err != nil {
		return nil, err
	}
	if files.Provisional() {
		return nil, fmt.Errorf("--site %s is still being built: try again when `make run` has finished building it", o.site)
	}
	playable, err := m.catalog()
	if err != nil {
		return nil, err
	}
	course, questions, pending, err := builtinTexts()
	if err != nil {
		return nil, err
	}
	return server.New(server.Config{
		Catalog:   playable,
		Lessons:   course,
		Interview: questions,
		Preparer:  pending.prepare,
		Shelf:     own,
		Assets:    files,
		URL:       address.URL(),
		Featured:  catalog.Featured,
		Moment:    catalog.FeaturedMoment,
		Hero:      catalog.Hero,
		Static:    true,
		Log:       slog.New(slog.NewTextHandler(m.Stderr, &slog.HandlerOptions{Level: slog.LevelError})),
	})
}

// exportedLessons opens the --lessons directory, if there is one. Unlike serve, it fails if a lesson or lab has errors, because nobody
// would see that it is missing until the site is published.
func (m *Main) exportedLessons(dir string) (*shelf.Shelf, error) {
	if dir == "" {
		return nil, nil
	}
	own, err := m.openShelf(dir)
	if err != nil {
		return nil, fmt.Errorf("--lessons: %w", err)
	}
	texts := own.Texts()
	for _, p := range texts.Skipped {
		fmt.Fprintf(m.Stderr, "warning: skipped in %s: %v\n", dir, p)
	}
	if len(texts.Problems) > 0 {
		return nil, fmt.Errorf("nothing was exported, because the lessons in %s have errors:\n%w", dir, texts.Problems)
	}
	return own, nil
}
