package program

import (
	"context"
	"flag"
	"fmt"

	"quorumlab/protocols/maelstrom"
	"quorumlab/server/cli"
)

// testNode defines the command that tests a Maelstrom node. Nothing else may call maelstrom.Test, which starts a program.
func (m *Main) testNode() (*flag.FlagSet, cli.Action) {
	var f testFlags
	flags := flag.NewFlagSet("test", flag.ContinueOnError)
	f.define(flags)
	return flags, func(ctx context.Context, args []string) int {
		options, err := f.options(args, m.Stderr)
		if err != nil {
			return m.Usage("test", "%v", err)
		}
		status := newStatusLine(m.Stderr)
		if logs := f.logStderr || f.logNetSend || f.logNetRecv; !logs {
			options.Progress = status.show
		}
		result, err := maelstrom.Test(ctx, options)
		status.clear()
		if err != nil || ctx.Err() != nil {
			return m.notTested(ctx, "test", err)
		}
		for _, arg := range args {
			if flags.Lookup(arg) != nil {
				result.Notes = append(result.Notes, fmt.Sprintf("The argument %s went to the node. Did you mean --%[1]s?", arg))
			}
		}
		if err := m.reportTest(ctx, &f, result); err != nil {
			return m.Fail("test", err)
		}
		return result.Outcome.ExitStatus()
	}
}
