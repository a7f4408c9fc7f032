package labs

import (
	"strings"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script/declare"
	"quorumlab/protocols/script/lab"
	"quorumlab/server/lesson"
)

// Declare compiles the starter together with the code of the checks, without evaluating either, and returns the first error.
func (l *Lab) Declare() lesson.Problems {
	_, err := scenario.Parse(l.Checks.Text(l.Starter, "cluster "+scenario.Scripted+"\n"), declare.Lookup(nil))
	if err == nil {
		return nil
	}
	p := lesson.In(l.ID+"/"+StarterFile, err)
	if above := strings.Count(lab.Own(l.Starter), "\n") + 1; p.Line > above { // one line separates the two
		p.File, p.Line = l.ID+"/"+ChecksFile, p.Line-above
	}
	return lesson.Problems{p}
}
