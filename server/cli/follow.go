package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// printPath prints the path of one request through a system. which is its ID, or a count such as lost, for the first request in that.
func printPath(w io.Writer, rec *sim.Recording, which string) error {
	head := rec.Head()
	results, err := inspect.ResultsOf(head, nil)
	if err != nil {
		return fmt.Errorf("--follow: %w", err)
	}
	named := func(name string) int {
		return slices.IndexFunc(results.Counts, func(c inspect.Count) bool { return c.Name == name })
	}
	// The goals double-booked and lost-writes count these too.
	if i := named(map[string]string{"double-booked": "overwritten", "lost": "dropped-writes"}[which]); i >= 0 && named(which) < 0 {
		which = results.Counts[i].IDs[0]
	}
	for _, c := range results.Counts {
		switch {
		case c.Name != which:
		case c.Unmeasured != "":
			return fmt.Errorf("--follow: %s requests are %s", which, c.Unmeasured)
		case len(c.IDs) == 0:
			return fmt.Errorf("--follow: this run has no %s request", which)
		default:
			which = c.IDs[0]
		}
	}
	switch which { // a count that doesn't apply to this system is not among its results
	case "applied", "partial", "waiting": // they are listed only when they occur
		return fmt.Errorf("--follow: no audit in this run has found a request that counts as %s", which)
	case "dropped-writes", "double-booked", "overwritten", "empty-reads", "refused":
		return fmt.Errorf("--follow: this run has no request that counts as %s", which)
	case "lost", "duplicated":
		return fmt.Errorf("--follow: %s requests are not measured: no audit has run, since the visitors have no handler `on audit`", which)
	case "stale":
		return errors.New("--follow: stale reads are not measured: no route reads a key under which another stores its $id, and no handler of the visitors has reads=")
	}
	journal, err := inspect.NewJournal(rec)
	if err != nil {
		return err
	}
	path, err := journal.Path(which, head.Count())
	if err != nil {
		return fmt.Errorf("--follow: %w", err)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "%s\n\n", engine.Plain(path.Outcome))
	for i, step := range path.Steps {
		if path.Omitted > 0 && i == len(path.Steps)/2 {
			fmt.Fprintf(&b, "%11s  … %d more steps\n", "", path.Omitted)
		}
		mark := " "
		if step.Tone == inspect.Harm {
			mark = "!"
		}
		fmt.Fprintf(&b, "%10.4fs %s %s\n", float64(step.At)/float64(engine.Second), mark, strings.ReplaceAll(step.Text, "`", ""))
	}
	_, err = io.WriteString(w, head.Protocol().System.Display(b.String()))
	return err
}
