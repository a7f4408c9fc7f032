package main

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"
)

// printSelected prints the tests that the changes add to the core.
func (p *plan) printSelected(out io.Writer) {
	if len(p.reasons) == 0 {
		fmt.Fprintln(out, "Running the core tests.")
		return
	}
	fmt.Fprintln(out, "Running the core tests and:")
	columns := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, what := range slices.Sorted(maps.Keys(p.reasons)) {
		fmt.Fprintf(columns, "  %s\tfor %s\n", what, brief(p.reasons[what]))
	}
	columns.Flush()
}

// printLeftOut prints the suites that make test leaves to make test-all, and which changes would have selected them.
func (p *plan) printLeftOut(out io.Writer) {
	fmt.Fprintln(out, "\nSkipped because no change selects them; `make test-all` runs these, with samples of their sweeps:")
	columns := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	printed := set{}
	for _, s := range p.table.suites {
		if amount := p.leftOut(s.name); amount != "" && !printed[s.name] {
			printed.add(s.name)
			fmt.Fprintf(columns, "  %s\t%s\tselected by %s\n", s.name, amount, p.selectors(s))
		}
	}
	fmt.Fprintf(columns, "  staticcheck\t%s\tselected by a package's Go files\n", count(len(p.repo.packages)-len(p.lint), "package"))
	columns.Flush()
}

// leftOut describes how much of a suite make test does not run; empty if it runs all of it.
func (p *plan) leftOut(name string) string {
	whole, partly := 0, 0
	for _, s := range p.table.named(name) {
		selected := p.packages[s.pkg]
		for _, test := range s.members(p.repo) {
			switch {
			case selected.whole[test]:
			case len(selected.parts[test]) > 0:
				partly++
			default:
				whole++
			}
		}
	}
	switch {
	case whole > 0 && partly > 0:
		return fmt.Sprintf("%s, parts of %d", count(whole, "test"), partly)
	case whole > 0:
		return count(whole, "test")
	case partly > 0:
		return "parts of " + count(partly, "test")
	}
	return ""
}

// selectors lists the paths that select a suite or parts of it; its own package if no rule does.
func (p *plan) selectors(s suite) string {
	var paths []string
	if s.name == ifAffected {
		paths = []string{"their packages and imports"}
	}
	for _, r := range p.table.rules {
		if slices.Contains(r.suites, s.name) || slices.Contains(r.narrowed, s.name) {
			paths = append(paths, r.paths...)
		}
	}
	if len(paths) == 0 {
		return s.pkg
	}
	return brief(paths)
}

// printCommands prints jobs as shell commands.
func printCommands(out io.Writer, jobs []job) {
	fmt.Fprintln(out)
	for _, j := range jobs {
		fmt.Fprintln(out, shellCommand(j.args))
	}
}

// shellCommand quotes a command's words for the shell.
func shellCommand(args []string) string {
	words := slices.Clone(args)
	for i, word := range words {
		if strings.ContainsAny(word, " '\"\\$|()^*?[]&;<>#`") {
			words[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(words, " ")
}

// count formats a number with its noun, in the singular or plural.
func count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}
