package grading

import (
	"fmt"
	"slices"
	"strings"
)

// Report is like [Grader.Report], with a row for each student that has the on-time grade and then the late one. A version that is missing
// or couldn't be read is blank.
func (a *Assignment) Report(g *Grader, free func(name string) bool) []File {
	r := g.newReport(free)
	columns := append([]string{"submitted", "attempt"}, r.header()...)
	header := append([]string{"student"}, columns...)
	for _, c := range columns {
		header = append(header, "late "+c)
	}
	header = append(header, "notes")
	var rows [][]any
	for _, student := range a.Rows {
		row, notes := []any{nameAsText(student.Name)}, []string{}
		for _, v := range []*Version{student.OnTime, student.Late} {
			cells := make([]any, len(columns))
			if v != nil {
				cells[0], cells[1] = v.At.UTC().Format("2006-01-02 15:04:05 UTC"), v.Attempt
				if v.Grade.Problem != "" {
					notes = append(notes, fmt.Sprintf("%s was not graded: %s.", v.Grade.Name, v.Grade.Problem))
				} else {
					copy(cells[2:], r.cells(&v.Grade))
				}
				if v.Edited {
					notes = append(notes, v.Grade.Name+" has been edited since it was handed in.")
				}
			}
			row = slices.Concat(row, cells)
		}
		rows = append(rows, append(row, strings.Join(notes, " ")))
	}
	return append(r.files, File{TableFile, table(header, rows)})
}

// Grades returns the grades in the order of [Assignment.Report]'s cells, with nil for a missing version.
func (a *Assignment) Grades() (grades []*Grade) {
	for _, student := range a.Rows {
		for _, v := range []*Version{student.OnTime, student.Late} {
			if v == nil {
				grades = append(grades, nil)
			} else {
				grades = append(grades, &v.Grade)
			}
		}
	}
	return grades
}
