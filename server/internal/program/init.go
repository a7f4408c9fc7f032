package program

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"

	"quorumlab/server/cli"
	"quorumlab/server/internal/program/testmodule"
)

// initTests defines the command that sets up simtest in the user's module.
func (m *Main) initTests() (*flag.FlagSet, cli.Action) {
	return flag.NewFlagSet("init", flag.ContinueOnError), func(ctx context.Context, args []string) int {
		if len(args) > 1 { // they are not quoted, because a URL may have a password
			return m.Usage("init", "got %d arguments; give one Git URL or path, in quotes if it has spaces", len(args))
		}
		source := ""
		if len(args) == 1 {
			source = args[0]
		}
		here, err := os.Getwd()
		if err != nil {
			return m.Fail("init", err)
		}
		made, err := testmodule.Init(ctx, here, source)
		if errors.Is(err, testmodule.ErrNoSource) {
			return m.Usage("init", "%v", err)
		}
		if err != nil {
			return m.Fail("init", err)
		}
		dir, err := filepath.Rel(here, made.Dir)
		if err != nil {
			dir = made.Dir
		}
		fmt.Fprintf(m.Stdout, "Created %s, a module with a first test. Your go.mod is unchanged.\n\n", dir)
		for _, note := range made.Notes {
			fmt.Fprintf(m.Stdout, "%s\n\n", note)
		}
		fmt.Fprintf(m.Stdout, "Next, run\n    cd %s\n    go test ./...\n", dir)
		return cli.ExitOK
	}
}
