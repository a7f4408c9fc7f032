package cli

import (
	"bufio"
	"errors"
	"fmt"
	"strings"
	"text/tabwriter"

	"quorumlab/protocols/analysis/causality"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// Values of --clocks.
const (
	lamportClocks = "lamport"
	vectorClocks  = "vector"
)

// printClocks prints each node event in the run's first branch with its logical timestamp.
func (m *Main) printClocks(r *scenario.Result, clocks string) error {
	rec := r.Main().Recording()
	w, trace := rec.Head(), rec.Trace()
	ids, order := w.Global().IDs, causality.Of(trace, w.Count())
	out := bufio.NewWriter(m.Stdout) // tabwriter makes one write per cell
	t := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	if clocks == vectorClocks {
		fmt.Fprint(t, sprintNamed(w.Protocol(), "\t\t%v\n", ids[:order.Nodes()]))
	}
	for k := sim.EventID(1); k <= w.Count(); k++ {
		if !order.Has(k) {
			continue
		}
		e, clock := trace.Event(k), fmt.Sprint(order.Vector(k))
		if clocks == lamportClocks {
			clock = fmt.Sprint(order.Lamport(k))
		}
		fmt.Fprint(t, sprintNamed(w.Protocol(), "%v\t%v\t%s\t%s\n", e.At, ids[e.Node], clock, describeEvent(w, trace, e)))
	}
	return errors.Join(t.Flush(), out.Flush())
}

// describeEvent returns an event's narration, or its kind and payload if it has none.
func describeEvent(w *sim.World, trace *sim.Trace, e *sim.Event) string {
	var notes []string
	for note := range strings.Lines(string(trace.Bytes(e.Notes, uint32(e.NotesLen)))) {
		if _, chapter := engine.ChapterTitle(note); !chapter {
			notes = append(notes, strings.Trim(note, string(engine.AsideMark)+"\n"))
		}
	}
	if len(notes) == 0 {
		notes = []string{e.Kind.String()}
		if v, _, err := w.Table().Load(trace.Bytes(e.Off, e.Len)); err == nil {
			notes = append(notes, engine.TextOf(v))
		}
		return engine.Plain(strings.Join(notes, " "))
	}
	return engine.Plain(strings.ReplaceAll(strings.Join(notes, "; "), ".; ", ". "))
}
