package program

import (
	"fmt"
	"io"
	"time"

	"quorumlab/server/internal/program/staticsite"
	"quorumlab/server/internal/program/terminal"
)

// exportProgress shows one line that updates on a terminal, and one line per stage elsewhere.
type exportProgress struct {
	to       io.Writer
	terminal bool
	stage    string
	shown    time.Time
}

func newExportProgress(to io.Writer) *exportProgress {
	return &exportProgress{to: to, terminal: terminal.Is(to)}
}

func (p *exportProgress) show(stage string, done, total int) {
	switch {
	case p.terminal && (stage != p.stage || time.Since(p.shown) > 100*time.Millisecond):
		fmt.Fprintf(p.to, "\r%s: %d of %d\033[K", stage, done, total)
		p.shown = time.Now()
	case !p.terminal && stage != p.stage:
		fmt.Fprintf(p.to, "%s: writing %d files\n", stage, total)
	}
	p.stage = stage
}

func (p *exportProgress) clear() {
	if p.terminal && p.stage != "" {
		fmt.Fprint(p.to, "\r\033[K")
	}
}

// pagesMaxBytes is the size limit of a site on GitHub Pages.
const pagesMaxBytes = 1e9

// reportExport prints what was written and what to do next.
func (m *Main) reportExport(dir string, at staticsite.Address, r staticsite.Report) {
	for _, warning := range r.Warnings {
		fmt.Fprintf(m.Stderr, "warning: %s\n", warning)
	}
	if r.Bytes > pagesMaxBytes {
		fmt.Fprintln(m.Stderr, "warning: the site is larger than 1 GB, the limit of GitHub Pages")
	}
	fmt.Fprintf(m.Stdout, "Exported %d pages to %s (%d files, %.0f MB).\n", r.Pages, dir, r.Files, float64(r.Bytes)/1e6)
	if r.Removed > 0 {
		fmt.Fprintf(m.Stdout, "Outdated files removed: %d.\n", r.Removed)
	}
	switch {
	case at.Origin != "":
		fmt.Fprintf(m.Stdout, "\nNext, publish the contents of %s at %s/\n", dir, at.URL())
	case at.Base != "":
		fmt.Fprintf(m.Stdout, "\nNext, publish the contents of %s at the path %s/ on any static host.\n", dir, at.Base)
	default:
		fmt.Fprintf(m.Stdout, "\nNext, publish the contents of %s at the root of any static host. For another path, export again with --url.\n", dir)
	}
	if at.Base == "" {
		fmt.Fprintf(m.Stdout, "To preview it, run `python3 -m http.server --bind 127.0.0.1` in %s and open http://127.0.0.1:8000/\n", dir)
	}
	if at.Origin == "" {
		fmt.Fprintln(m.Stdout, "For a sitemap and link previews, give --url a host, such as https://you.github.io/course.")
	}
	fmt.Fprintf(m.Stdout, "Rooms are not included: they need `%s serve`.\n", m.Name)
}
