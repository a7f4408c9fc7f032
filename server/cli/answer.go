package cli

import (
	"fmt"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/answer"
)

// answerReport ends a run's output with what the page shows at the end of each branch. It is empty for a protocol that declares no answer.
func answerReport(r *scenario.Result) string {
	var b strings.Builder
	for _, branch := range r.Branches {
		card := answer.Of(r.Script, branch)
		if card == nil {
			continue
		}
		b.WriteString("\n")
		if len(r.Branches) > 1 {
			b.WriteString("branch " + branch.Branch().Name + "\n")
		}
		fmt.Fprintf(&b, "%s (%s): %s\n", card.Label, card.Verdict, card.Title)
		if card.Text != "" {
			b.WriteString(card.Text + "\n")
		}
		for _, c := range card.Counters {
			fmt.Fprintf(&b, "  %s: %s\n", c.Name, strings.TrimSpace(c.Value+" "+c.Note))
		}
		if len(card.Why) > 0 {
			b.WriteString("Why:\n")
		}
		for i, s := range card.Why {
			fmt.Fprintf(&b, "  %d. %s (%s)\n", i+1, s.Text, engine.Duration(s.At).Rounded().Readable())
		}
	}
	return b.String()
}
