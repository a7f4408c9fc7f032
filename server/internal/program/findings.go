package program

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"

	"quorumlab/protocols/outcome"
	"quorumlab/server/cli"
)

// The commands test and gotest report alike, through these functions.

// notTested reports that a test was interrupted or could not start, and returns the exit code.
func (m *Main) notTested(ctx context.Context, command string, err error) int {
	switch {
	case ctx.Err() != nil:
		return m.Fail(command, errors.New("interrupted"))
	case strings.HasPrefix(err.Error(), "-"): // it names a flag
		return m.Usage(command, "%v", err)
	}
	fmt.Fprintf(m.Stderr, "%s %s: %v\n", m.Name, command, err)
	return cli.ExitUsage
}

// playerPage returns what the command run prints for a recording with --format html.
func (m *Main) playerPage(ctx context.Context, recording string) ([]byte, error) {
	var page, problem bytes.Buffer
	player := m.Main
	player.Stdin, player.Stdout, player.Stderr = strings.NewReader(recording), &page, &problem
	status := player.Run(ctx, []string{"run", "-", "--format", "html"}) // 1 and 3 repeat the verdict
	if status == cli.ExitUsage || page.Len() == 0 {
		return nil, fmt.Errorf("cannot make the player's page: %s", bytes.TrimSpace(problem.Bytes()))
	}
	return page.Bytes(), nil
}

func writeJSON(w io.Writer, report any) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false)
	return encoder.Encode(report)
}

func heading(k outcome.Kind) string { return strings.ToUpper(string(k)) }

// writeFacts begins a finding.
func writeFacts(b *strings.Builder, kind, text string) {
	fmt.Fprintf(b, "\n%s%s: %s.\n", strings.ToUpper(kind[:1]), kind[1:], text)
}

// writeEvidence writes the steps that led to a finding, and the lines that it quotes.
func writeEvidence(b *strings.Builder, why []string, detail string) {
	for i, line := range why {
		fmt.Fprintf(b, "  %d. %s\n", i+1, line)
	}
	if detail != "" {
		fmt.Fprintf(b, "\n    %s\n", strings.ReplaceAll(detail, "\n", "\n    "))
	}
}

// writeLabeled writes a line, unless its text is empty.
func writeLabeled(b *strings.Builder, label, text string) {
	if text != "" {
		fmt.Fprintln(b, label, text)
	}
}
