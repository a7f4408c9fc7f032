package grading

import (
	"regexp"
	"strings"
)

// groupName matches the usual names of Moodle's groups. Older versions write "GROUP-STUDENT" with the student's ID, for each member.
var groupName = regexp.MustCompile(`(?i)^(group|groupe|grupo|gruppe|groep|team|équipe|equipo)\b[^-]*$`)

// Gradebook returns the totals in the form that a platform imports, or "" if there is none. column names the assignment. Students
// without an ID are left out.
func (g *Grader) Gradebook(p Platform, column string, grades []Grade) string {
	var rows [][]any
	var row func(s *Student, total int) []any
	switch p {
	case Canvas: // lib/gradebook_importer.rb
		rows = [][]any{{"Student", "ID", "Section", column}, {"Points Possible", "", "", g.Points()}}
		row = func(s *Student, total int) []any { return []any{s.Name, s.ID, "", total} }
	case Moodle: // mod/assign/feedback/offline/importgradeslib.php
		for _, grade := range grades {
			if groupName.MatchString(grade.Student.Name) {
				return "" // Moodle would take a group's ID for a participant's
			}
		}
		rows = [][]any{{"Identifier", "Full name", "Grade", "Last modified (grade)"}}
		row = func(s *Student, total int) []any { return []any{"Participant " + s.ID, s.Name, total, ""} }
	case Blackboard:
		rows = [][]any{{"Username", column}}
		row = func(s *Student, total int) []any { return []any{s.ID, total} }
	default:
		return ""
	}
	headers := len(rows)
	for _, grade := range grades {
		if grade.Student.ID != "" {
			rows = append(rows, row(grade.Student, grade.Total()))
		}
	}
	if len(rows) == headers {
		return ""
	}
	var b strings.Builder
	for _, cells := range rows {
		writeRow(&b, cells, quotedField)
	}
	return b.String()
}
