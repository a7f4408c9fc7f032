package program

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/server/internal/coursework/grading"
)

// printChanges tells the teacher which grades differ from the earlier ones in dir, and why.
func (m *Main) printChanges(dir string, r grading.Regrade, grades []*grading.Grade) {
	switch {
	case r.Compared == 0:
		m.printAddedCases(grades)
		return
	case len(r.Changes) == 0:
		fmt.Fprintln(m.Stdout, "No total differs from the earlier grading in that folder.")
		return
	}
	fmt.Fprintf(m.Stdout, "%s from the earlier grading in that folder:\n", say.Count(len(r.Changes), "total differs", "totals differ"))
	for _, c := range r.Changes {
		fmt.Fprintf(m.Stdout, "  %s: %d → %d. %s\n", c.Who, c.Before, c.After, c.Cause)
		for _, line := range c.Checks {
			fmt.Fprintf(m.Stdout, "    %s\n", line)
		}
	}
	fmt.Fprintf(m.Stdout, "This list is kept in %s. Grades that you have released or imported stay as they are until you replace them.\n",
		filepath.Join(dir, r.File))
}

// printAddedCases is for a grading with nothing to compare: it names the students who fail a case that older versions of the lab lack.
func (m *Main) printAddedCases(grades []*grading.Grade) {
	failing := map[string][]string{} // by the case's note
	for _, grade := range grades {
		if grade == nil {
			continue
		}
		for _, r := range grade.Failures() {
			if r.Added != "" && !slices.Contains(failing[r.Added], grade.Who()) {
				failing[r.Added] = append(failing[r.Added], grade.Who())
			}
		}
	}
	if len(failing) > 0 {
		fmt.Fprintln(m.Stdout, "If you graded this work with an older version of the lab, these may have had more points:")
	}
	for _, note := range slices.Sorted(maps.Keys(failing)) {
		fmt.Fprintf(m.Stdout, "  %s\n    %s\n", strings.Join(failing[note], ", "), engine.Plain(note))
	}
}
