package cli

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/scenario"
)

// printConsistency prints which consistency models the run's first branch meets, with a witness for each violation.
func (m *Main) printConsistency(r *scenario.Result) error {
	w := r.Main().Recording().Head()
	if w.Protocol().Recorded != nil {
		return errors.New("--consistency: a recording is checked only against the model that its test chose; see simtest.Options")
	}
	model := w.Protocol().Model
	if model == nil || model.Accesses == nil {
		return fmt.Errorf("--consistency: the clients of %s don't read and write keys; try replication/goes-back", w.Protocol().Name)
	}
	if why := scenario.EmptyHistory(w.Ops()); why != "" {
		_, err := fmt.Fprintf(m.Stdout, "%s: %s.\n", w.Protocol().Name, why)
		return err
	}
	ops, seen := w.History()
	linear := history.Judge(model, seen, 0)
	var b strings.Builder
	for _, report := range history.Survey(model, seen, &linear) {
		verdict := string(report.Outcome)
		switch {
		case report.Strongest:
			verdict += " (strongest)"
		case report.Outcome == history.NotChecked:
			verdict = report.Text
		case report.Outcome == history.Violated && report.Model == history.ReadsConverged:
			verdict = "not yet: " + report.Text
		case report.Outcome == history.Violated:
			verdict += ": " + report.Text
		}
		fmt.Fprintf(&b, "%-20s %s\n", report.Model, verdict)
		for _, i := range report.Witness {
			o, result := &ops[i], "no response"
			if !o.Open() {
				result = engine.Plain(engine.TextOf(o.Out))
			}
			fmt.Fprintf(&b, "%20s   %-11v %v %s → %s\n", "", o.CallAt, o.Client, engine.Print(o.In), result)
		}
	}
	_, err := io.WriteString(m.Stdout, b.String())
	return err
}
