package evidence

import "quorumlab/protocols/analysis/conformance"

// A Row is one row of a branch's table: a line of the scenario, a comparison, or both.
type Row struct {
	Line  string // "" for a further comparison of the line above
	Label string // what is compared; "" for an expectation, which the line itself states
	// Simulator, Real and Verdict are "" if the row compares nothing. Real is also "" if it is unobserved.
	Simulator, Real string
	Verdict         conformance.Verdict
	Note            string // the reason for a difference, or how much a wait was shortened
}

// Rows lays out a branch. An expectation shares a row with its line; each other comparison has its own.
func Rows(b conformance.Branch) []Row {
	var rows []Row
	for _, line := range b.Lines {
		row := Row{Line: line.Text}
		if line.Shortened != "" {
			row.Note = "The real runs ended this wait after " + line.Shortened + "."
		}
		comparisons := line.Comparisons
		if len(comparisons) > 0 && comparisons[0].Kind == conformance.Expectation && row.Note == "" {
			row, comparisons = compared(comparisons[0]), comparisons[1:]
			row.Line, row.Label = line.Text, ""
		}
		rows = append(rows, row)
		for _, c := range comparisons {
			rows = append(rows, compared(c))
		}
	}
	return rows
}

func compared(c conformance.Comparison) Row {
	row := Row{Label: string(c.Kind), Simulator: c.Simulator, Real: c.Range(), Verdict: c.Verdict, Note: c.Reason}
	if c.Subject != "" {
		row.Label = "time until " + c.Subject
	}
	return row
}
