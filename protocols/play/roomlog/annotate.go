package roomlog

import (
	"slices"
	"strings"
)

// annotate changes only the comments of the scenario shown, such as the positions of a design's boxes. The run and the clock carry on.
func (r *Room) annotate(e *Entry) Void {
	if v := r.changes(e); v.Reason != "" {
		return v
	}
	root := &r.branches[r.Root(r.Branch())]
	if o, _ := r.Origin(r.Branch()); e.Of != o.Text {
		return revised
	}
	if !slices.Equal(codeLines(e.Scenario), codeLines(root.source.text)) {
		return void(Malformed, "An annotation may change only a scenario's comments.")
	}
	root.annotated = r.n
	return Void{}
}

func codeLines(text string) []string {
	return slices.DeleteFunc(strings.Split(text, "\n"), func(line string) bool { return line == "" || line[0] == '#' })
}
