package grading

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/lab"
	"quorumlab/server/internal/program/textfile"
)

// TableFile is the name of the table of grades in the output folder.
const TableFile = "grades.csv"

// textMax keeps the failures of all checks within a spreadsheet's cell, and a comment within a scenario's line.
const textMax = 900

// A File is one file of the output.
type File struct{ Name, Text string }

// Report returns a file that replays each failure, and then the table of grades. free reports whether a file name is available.
func (g *Grader) Report(grades []Grade, free func(name string) bool) []File {
	r := g.newReport(free)
	header := append([]string{"submission"}, r.header()...)
	if len(grades) > 0 && grades[0].Student != nil {
		header = slices.Concat([]string{"student", "id", "late", "attempts", "submitted"}, header, []string{"notes"})
	}
	var rows [][]any
	for _, grade := range grades {
		row := append([]any{grade.Name}, r.cells(&grade)...) // with its extension, so that it can't be read as a number or a date
		if s := grade.Student; s != nil {
			row = slices.Concat([]any{s.Name, s.ID, s.Late, s.Attempts, s.Submitted}, row, []any{strings.Join(s.Notes, " ")})
		}
		rows = append(rows, row)
	}
	return append(r.files, File{TableFile, table(header, rows)})
}

// A report turns grades into cells, and collects the files that replay their failures.
type report struct {
	*Grader
	columns []lab.Check // a design has no column for each run
	files   []File
	free    func(name string) bool
	taken   map[string]bool // in lower case, as some file systems compare names
}

func (g *Grader) newReport(free func(name string) bool) *report {
	r := &report{Grader: g, free: free, taken: map[string]bool{}}
	if g.Exercise == "" {
		r.columns = g.Checks.Checks
	}
	return r
}

// header returns the headings of a grade's cells.
func (g *report) header() (header []string) {
	for _, c := range g.columns {
		header = append(header, fmt.Sprintf("%s (max %d)", c.Name, c.Points)) // a bare name such as 007 would become a number
	}
	return append(header, fmt.Sprintf("total (max %d)", g.Points()), "failures")
}

// cells returns the points of each check, the total and the failures.
func (g *report) cells(grade *Grade) (row []any) {
	for i := range g.columns {
		row = append(row, grade.Points(i))
	}
	var failures []string
	for _, r := range grade.Failures() {
		ext, text := ".txt", r.Replay
		if g.Exercise == "" && g.Lesson == nil {
			ext, text = ".py", g.replay(grade.Code, r)
		} else if text == "" {
			failures = append(failures, Describe(r))
			continue
		}
		name := FreeName(fileStem(&grade.Submission)+"."+r.Check.Name, ext, func(name string) bool { return !g.taken[strings.ToLower(name)] && g.free(name) })
		g.taken[strings.ToLower(name)] = true
		g.files = append(g.files, File{name, text})
		failures = append(failures, fmt.Sprintf("%s [%s]", Describe(r), name))
	}
	if n := len(grade.Results); n > 0 && grade.Results[n-1].Status == lab.Skipped {
		if grade.Results[0].Status == lab.Passed {
			failures = append(failures, "The check "+grade.Results[n-1].Check.Name+" was skipped, because it runs only if all others pass.")
		} else {
			failures = append(failures, "The other checks were skipped.")
		}
	}
	if grade.Stopped != "" {
		failures = append(failures, engine.Plain(grade.Stopped))
	}
	return append(row, grade.Total(), strings.Join(failures, " | "))
}

// FreeName returns stem+ext or, if that is not free, the first free name with a number between them.
func FreeName(stem, ext string, free func(name string) bool) string {
	name := stem + ext
	for n := 2; !free(name); n++ {
		name = fmt.Sprintf("%s.%d%s", stem, n, ext)
	}
	return name
}

// Describe returns a failure in one line.
func Describe(r lab.Result) string {
	at := ""
	if r.Line > 0 {
		at = fmt.Sprintf(" (line %d)", r.Line)
	}
	return fmt.Sprintf("%s %s%s: %s", r.Check.Name, r.Status, at, explain(r))
}

// explain says in one line what a failed check did and expected, and then what happened.
func explain(r lab.Result) string {
	summary := textfile.Clip(engine.Plain(r.Summary), textMax/2)
	return oneLine(strings.TrimSpace(summary + " " + strings.Join(errorLines(r), " / ")))
}

// errorLines returns the text of a result, in several lines if it lists the errors of a program that could not start.
func errorLines(r lab.Result) []string {
	if r.Replay != "" {
		return []string{r.Text}
	}
	return strings.Split(r.Text, "\n")
}

// whereToLook names the line of an error, or lists the guesses at where the bug is.
func whereToLook(r lab.Result) []string {
	if len(r.Suggestions()) == 0 {
		return []string{fmt.Sprintf("See line %d.", r.Line)}
	}
	lines := []string{"Guesses at where the bug is, which may be wrong:"}
	for _, s := range r.Suggestions() {
		lines = append(lines, oneLine(fmt.Sprintf("Line %d: %s", s.Line, s.Reason)))
	}
	return lines
}

func oneLine(text string) string { return textfile.Clip(engine.Plain(text), textMax) }

// replay returns a text that reproduces a failure. The explanation is below the program, which keeps its line numbers.
func (g *Grader) replay(code string, r lab.Result) string {
	comments, lines := append([]string{fmt.Sprintf("Check %s %s: %s", r.Check.Name, r.Status, r.Check.Title)}, errorLines(r)...), r.Replay
	if r.Step != "" {
		comments = append(comments, fmt.Sprintf("Start with event %d: %s", r.Event, r.Step))
	}
	if r.Line > 0 && len(errorLines(r)) > 1 {
		comments[1] = fmt.Sprintf("line %d: %s", r.Line, comments[1])
	} else if r.Line > 0 {
		comments = append(comments, whereToLook(r)...)
	}
	if about := cmp.Or(r.Advice, r.Summary); about != "" {
		comments = append(comments, about)
	}
	if lines == "" {
		whose := "the check"
		if lines = r.Check.Scenario; lines == "" { // its scenarios are generated or included, which the first check's never is
			whose, lines = "the first check", g.Checks.Checks[0].Scenario
		}
		comments = append(comments, "There is no failing run to replay, so this is the scenario that "+whose+" starts with.")
	}
	var b strings.Builder
	for _, c := range comments {
		b.WriteString("# " + oneLine(c) + "\n")
	}
	return g.Checks.Text(code, b.String()+lines)
}

// reservedOnWindows matches the names of devices, which no file name can start with.
var reservedOnWindows = regexp.MustCompile(`(?i)^(con|prn|aux|nul|com\d|lpt\d)$`)

// fileStem turns a submission's student or path into the start of a file name that needs no quotes in a shell, on any operating system.
func fileStem(s *Submission) string {
	name := s.Who()
	if s.Student == nil || textfile.IsProgram(name) || IsZip(name) {
		name = strings.TrimSuffix(name, path.Ext(name))
	}
	words := strings.FieldsFunc(name, func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	stem := strings.Join(words, "_")
	if stem = strings.ToValidUTF8(stem[:min(len(stem), 120)], ""); stem == "" || reservedOnWindows.MatchString(stem) {
		return stem + "_"
	}
	return stem
}
