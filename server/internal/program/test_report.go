package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"quorumlab/protocols/maelstrom"
)

// A testReport is a result, with the files that were saved.
type testReport struct {
	*maelstrom.Result
	Workload string `json:"workload"`
	Path     string `json:"recording,omitempty"`
	Page     string `json:"page,omitempty"`
	Repeat   string `json:"repeat"` // the whole command
}

// reportTest saves a test's recording, and prints its result. It prints that even if nothing can be saved.
func (m *Main) reportTest(ctx context.Context, f *testFlags, result *maelstrom.Result) error {
	r := &testReport{Result: result, Workload: f.Workload, Repeat: m.Name + " test " + result.Repeat}
	var page []byte
	var pageErr error
	if result.Finding != nil || f.format == "html" {
		page, pageErr = m.playerPage(ctx, result.Recording)
	}
	saveErr := r.save(f.out, page)
	var err error
	switch f.format {
	case "json":
		err = writeJSON(m.Stdout, r)
	case "html":
		fmt.Fprint(m.Stderr, r.text())
		_, err = m.Stdout.Write(page)
	default:
		_, err = io.WriteString(m.Stdout, r.text())
	}
	return errors.Join(pageErr, saveErr, err)
}

// save writes the recording, and the player's page beside it if there is one. By default they go below store, as Maelstrom's
// results do, because projects already ignore that folder.
func (r *testReport) save(path string, page []byte) error {
	if path == "" {
		path = filepath.Join("store", "quorumlab", r.fileName())
	}
	base := strings.TrimSuffix(strings.TrimSuffix(path, ".html"), ".txt")
	if strings.HasSuffix(path, ".html") {
		path = base + ".txt"
	}
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(r.Recording), 0o666)); err != nil {
		return fmt.Errorf("cannot save the recording; choose another place with --out: %w", err)
	}
	r.Path = path
	if page == nil {
		return nil
	}
	if err := os.WriteFile(base+".html", page, 0o666); err != nil {
		return err
	}
	r.Page = base + ".html"
	return nil
}

// fileName keeps a pass from replacing the failure that came before the fix.
func (r *testReport) fileName() string {
	if r.Finding == nil {
		return r.Workload + "-passed.txt"
	}
	return fmt.Sprintf("%s-%d.txt", r.Workload, r.Seed)
}

func (r *testReport) text() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s: %s in %s time, %s\n", heading(r.Outcome), r.Workload, r.Time, r.extent())
	if r.Finding != nil {
		writeFinding(&b, r.Finding)
	}
	r.writeOthers(&b)
	b.WriteString("\n")
	if r.Finding == nil {
		fmt.Fprintf(&b, "%d of %d operations succeeded, with %.2f messages between servers per operation (msgs-per-op).\n",
			r.Succeeded, r.Operations, r.MessagesPerOp)
	}
	if r.MedianLatencyMS != nil && r.Finding == nil {
		fmt.Fprintf(&b, "Stable latency, until no read lacks a value: median %d ms, maximum %d ms.\n", *r.MedianLatencyMS, *r.MaxLatencyMS)
	}
	if r.MaelstromPasses {
		b.WriteString("Maelstrom would have passed this run. For its verdicts, add --maelstrom.\n")
	}
	for _, note := range r.Notes {
		fmt.Fprintln(&b, note)
	}
	writeLabeled(&b, "open:  ", r.Page)
	writeLabeled(&b, "saved: ", r.Path)
	writeLabeled(&b, "repeat:", r.Repeat)
	if r.Time == "real" {
		b.WriteString("        In real time the seed fixes the runner's choices, but not the timing.\n")
	}
	return b.String()
}

func (r *testReport) extent() string {
	if r.Finding == nil && r.Seeds > 1 {
		return fmt.Sprintf("%d seeds", r.Seeds)
	}
	return fmt.Sprintf("seed %d", r.Seed)
}

func writeFinding(b *strings.Builder, f *maelstrom.Finding) {
	writeFacts(b, f.Kind, f.Text)
	if f.Hint != "" {
		fmt.Fprintln(b, f.Hint)
	}
	writeEvidence(b, f.Why, f.Detail)
}

func (r *testReport) writeOthers(b *strings.Builder) {
	if len(r.Others) > 0 {
		b.WriteString("\n")
	}
	for _, f := range r.Others {
		fmt.Fprintf(b, "Also: %s: %s.\n", f.Kind, f.Text)
	}
}
