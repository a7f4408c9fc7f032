package program

import (
	"context"
	"errors"
	"flag"
	"io"
	"runtime"
	"runtime/debug"

	"quorumlab/server/assets"
	"quorumlab/server/cli"
	"quorumlab/server/internal/build/licenses"
)

// licenses defines the command that prints third-party licenses.
func (m *Main) licenses() (*flag.FlagSet, cli.Action) {
	return flag.NewFlagSet("licenses", flag.ContinueOnError), func(_ context.Context, args []string) int {
		if len(args) > 0 {
			return m.Usage("licenses", "unexpected argument %q", args[0])
		}
		all, err := components()
		switch {
		case errors.Is(err, assets.ErrNotBuilt):
			err = m.printModules()
		case err == nil:
			err = licenses.Print(m.Stdout, all)
		}
		if err != nil {
			return m.Fail("licenses", err)
		}
		return cli.ExitOK
	}
}

// printModules lists the linked modules, for a binary that was built without the license texts.
func (m *Main) printModules() error {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return assets.ErrNotBuilt
	}
	text := "This program was built without the site, so it does not include the license texts. It is built from\n" +
		"the components below; see each one's source directory for its license.\n\nGo " + runtime.Version() + "\n"
	for _, d := range info.Deps {
		text += d.Path + " " + d.Version + "\n"
	}
	_, err := io.WriteString(m.Stdout, text)
	return err
}

// components returns the third-party components in this binary.
func components() ([]licenses.Component, error) {
	files, err := assets.Embedded()
	if err != nil {
		return nil, err
	}
	data, err := files.Data(licenses.FileName)
	if err != nil {
		return nil, err
	}
	return licenses.Parse(data)
}
