package grading

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/lab"
)

// Visibilities lists when Gradescope can show a result to its student.
var Visibilities = []string{"visible", "after_due_date", "after_published", "hidden"}

// gradescopeResults is results.json: see docs/specs.md in github.com/gradescope/autograder_samples.
type gradescopeResults struct {
	Score            int              `json:"score"`
	Output           string           `json:"output"`
	OutputFormat     string           `json:"output_format"`
	TestOutputFormat string           `json:"test_output_format"`
	TestNameFormat   string           `json:"test_name_format"`
	StdoutVisibility string           `json:"stdout_visibility"`
	Tests            []GradescopeTest `json:"tests"`
}

// A GradescopeTest is one line of a student's results. Its Status is "passed", "failed", or "" for neither.
type GradescopeTest struct {
	Name       string `json:"name"`
	Score      int    `json:"score"`
	MaxScore   int    `json:"max_score"`
	Status     string `json:"status,omitempty"`
	Output     string `json:"output"`
	Visibility string `json:"visibility"`
}

// GradescopeResults returns results.json. Students always see the summary.
func GradescopeResults(summary string, tests []GradescopeTest) []byte {
	results := gradescopeResults{
		Output: summary, OutputFormat: "text", TestOutputFormat: "text", TestNameFormat: "text", StdoutVisibility: "hidden", Tests: tests,
	}
	for _, t := range tests {
		results.Score += t.Score
	}
	data, _ := json.MarshalIndent(results, "", "  ") // strings and numbers don't fail
	return append(data, '\n')
}

// Gradescope returns a grade as results.json. It has neither the secret nor the failing runs, which would reveal seeds and private
// checks. Students always see which file was graded, and the first check; visibility applies to the others.
func (g *Grader) Gradescope(grade Grade, visibility string) []byte {
	summary := "Graded " + grade.Name + "."
	if grade.Problem != "" {
		summary = strings.TrimPrefix(grade.Name+": "+grade.Stopped, ": ")
	}
	var tests []GradescopeTest
	all := grade.Results
	for _, c := range g.unfinished(&grade) {
		all = append(all, lab.Result{Check: &c, Status: lab.Pending, Text: grade.Stopped})
	}
	for i, r := range all {
		t := GradescopeTest{Name: r.Check.Name, Score: grade.Points(i), MaxScore: r.Check.Points, Status: "failed", Output: message(r), Visibility: visibility}
		if r.Check.Title != "" {
			t.Name += ": " + engine.Plain(r.Check.Title)
		}
		if r.Status == lab.Passed {
			t.Status = "passed"
		}
		if i == 0 {
			t.Visibility = "visible"
		}
		tests = append(tests, t)
	}
	return GradescopeResults(strings.Join(append([]string{summary}, grade.Student.Notes...), "\n"), tests)
}

// message explains a result to its student.
func message(r lab.Result) string {
	lines := errorLines(r)
	for i := range lines {
		lines[i] = oneLine(lines[i])
	}
	switch {
	case r.Status == lab.Skipped:
		return "Skipped, because an earlier check failed."
	case r.Status == lab.Passed:
		lines[0] = "Passed. " + lines[0]
	case r.Line > 0 && len(lines) > 1:
		lines[0] = fmt.Sprintf("line %d: %s", r.Line, lines[0])
	case r.Line > 0:
		lines = append(lines, whereToLook(r)...)
	}
	return strings.TrimSpace(strings.Join(append(lines, oneLine(cmp.Or(r.Advice, r.Summary)), oneLine(r.Added)), "\n"))
}
