package program

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"runtime"

	"quorumlab/server/assets"
	"quorumlab/server/cli"
	"quorumlab/server/internal/build/version"
)

// version defines the command that prints version information.
func (m *Main) version() (*flag.FlagSet, cli.Action) {
	return flag.NewFlagSet("version", flag.ContinueOnError), func(_ context.Context, args []string) int {
		if len(args) > 0 {
			return m.Usage("version", "unexpected argument %q", args[0])
		}
		_, err := fmt.Fprintf(m.Stdout, "quorumlab %s\nbuild     %s\ngo        %s %s/%s\n",
			release(), cmp.Or(assets.Build(), "none: built without the site"), runtime.Version(), runtime.GOOS, runtime.GOARCH)
		if err != nil {
			return m.Fail("version", err)
		}
		return cli.ExitOK
	}
}

// release returns the program's version, with the reason if it has none.
func release() string {
	if version.Current() == version.Unknown {
		return version.Unknown + " (built without Git information)"
	}
	return version.Current()
}
