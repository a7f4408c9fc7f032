package cli

import (
	"bufio"
	"errors"
	"fmt"
	"text/tabwriter"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// printLogs prints the logs of all nodes in the run's first branch, sorted by local time. It marks lines that appear before
// their cause.
func (m *Main) printLogs(r *scenario.Result) error {
	lines, err := tracing.Log(r.Main().Recording().Head())
	if err != nil {
		return err
	}
	out := bufio.NewWriter(m.Stdout) // tabwriter makes one write per cell
	t := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, l := range lines {
		text := engine.Plain(l.Text)
		if l.Below.Event > 0 {
			text += fmt.Sprintf(" [caused by %v at %v, below]", l.Below.Node, l.Below.At)
		}
		fmt.Fprint(t, sprintNamed(r.Script.Cluster.Protocol, "%v\t%v\t%s\n", l.At, l.Node, text))
	}
	return errors.Join(t.Flush(), out.Flush())
}
