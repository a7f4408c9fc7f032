package cli

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/server/internal/content/evidence"
)

// recordedCase returns the record named PROTOCOL/NAME, or nil.
func (m *Main) recordedCase(name string) (*evidence.Case, error) {
	protocol, name, _ := strings.Cut(name, "/")
	for _, e := range m.Entries {
		if e.Protocol.Name == protocol && e.Scenarios != nil {
			return evidence.ReadCase(e.Scenarios, name)
		}
	}
	return nil, nil
}

// realRuns returns the record of the named scenario's runs on real servers. It returns nil if there is none, or if --seed changes the run.
func (m *Main) realRuns(name string, o runOptions) (*evidence.Case, error) {
	c, err := m.recordedCase(name)
	if c == nil || o.seed != nil || o.config != nil {
		return nil, err
	}
	if text, err := m.text(name); err != nil || !c.Covers(text) {
		return nil, err
	}
	return c, nil
}

// printRealRuns prints the simulator's and the real servers' values side by side. c may be nil.
func (m *Main) printRealRuns(c *evidence.Case) error {
	if c == nil {
		_, err := fmt.Fprintln(m.Stdout, "Not checked against a real server.")
		return err
	}
	var out strings.Builder
	fmt.Fprintf(&out, "%s.\n%s\n", c.Summary(), c.Conditions())
	for _, b := range c.Branches {
		out.WriteString("\n")
		if len(c.Branches) > 1 {
			fmt.Fprintf(&out, "branch %s\n", b.Name)
		}
		fmt.Fprintln(&out, b.Cluster)
		if b.Skipped != "" {
			fmt.Fprintf(&out, "Not run on real servers: %s\n", b.Skipped)
		}
		writeComparison(&out, evidence.Rows(b))
	}
	_, err := io.WriteString(m.Stdout, out.String())
	return err
}

// writeComparison writes a table. Notes and lines that compare nothing span its columns, so they don't widen them.
func writeComparison(out *strings.Builder, rows []evidence.Row) {
	rows = append([]evidence.Row{{Line: "SCENARIO", Simulator: "SIMULATOR", Real: "REAL", Verdict: "VERDICT"}}, rows...)
	cells := func(r evidence.Row) [3]string {
		return [3]string{cmp.Or(r.Line, "  "+r.Label), r.Simulator, cmp.Or(r.Real, "-")}
	}
	var widths [3]int
	for _, r := range rows {
		for i, cell := range cells(r) {
			if r.Verdict != "" {
				widths[i] = max(widths[i], utf8.RuneCountInString(cell))
			}
		}
	}
	for _, r := range rows {
		if c := cells(r); r.Verdict == "" {
			fmt.Fprintln(out, r.Line)
		} else {
			fmt.Fprintf(out, "%-*s  %-*s  %-*s  %s\n", widths[0], c[0], widths[1], c[1], widths[2], c[2], r.Verdict)
		}
		if r.Note != "" {
			fmt.Fprintf(out, "    %s\n", strings.Join(strings.Fields(r.Note), " "))
		}
	}
}

// A jsonReal is the --format json form of a record.
type jsonReal struct {
	Summary      string           `json:"summary"`
	Program      string           `json:"program"`
	Client       string           `json:"client,omitempty"`
	Runs         int              `json:"runs"`
	Scale        int              `json:"scale"`
	Lag          string           `json:"lag"`
	Expectations jsonTally        `json:"expectations"`
	Times        jsonTally        `json:"times"`
	Results      jsonTally        `json:"results"`
	Comparisons  []jsonComparison `json:"comparisons"`
}

type jsonTally struct {
	Agree      int `json:"agree"`
	Differ     int `json:"differ"`
	Unobserved int `json:"unobserved"`
}

type jsonComparison struct {
	Branch    string              `json:"branch"`
	Text      string              `json:"text"`
	Shortened string              `json:"shortened,omitempty"`
	Kind      conformance.Kind    `json:"kind"`
	Subject   string              `json:"subject,omitempty"`
	Simulator string              `json:"simulator"`
	Real      []string            `json:"real"`
	Verdict   conformance.Verdict `json:"verdict"`
	Reason    string              `json:"reason,omitempty"`
}

// realToJSON returns nil for a nil case.
func realToJSON(c *evidence.Case) *jsonReal {
	if c == nil {
		return nil
	}
	t := c.Tallies()
	j := &jsonReal{
		Summary: c.Summary(), Program: c.Program, Client: c.Client, Runs: c.Runs, Scale: c.Scale, Lag: c.Lag,
		Expectations: jsonTally(t.Expectations), Times: jsonTally(t.Times), Results: jsonTally(t.Results),
		Comparisons: []jsonComparison{},
	}
	for _, b := range c.Branches {
		for _, line := range b.Lines {
			for _, x := range line.Comparisons {
				j.Comparisons = append(j.Comparisons, jsonComparison{
					Branch: b.Name, Text: line.Text, Shortened: line.Shortened, Kind: x.Kind, Subject: x.Subject,
					Simulator: x.Simulator, Real: append([]string{}, x.Real...), Verdict: x.Verdict, Reason: cmp.Or(x.Reason, b.Skipped),
				})
			}
		}
	}
	return j
}
