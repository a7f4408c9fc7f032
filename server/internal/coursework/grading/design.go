package grading

import (
	"fmt"
	"strings"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/script/lab"
)

// designCheck has the only point of a design exercise. The runs have none, because their number depends on the design.
var designCheck = lab.Check{Name: "design", Title: "The design passes every run", Points: 1}

// gradeDesign sends a result for each run, and then one for designCheck.
func gradeDesign(e *exercise.Exercise, text, secret string, send func(lab.Result)) {
	s, err := e.Submit(text, exercise.Seed(secret))
	if err != nil {
		send(lab.Result{Check: &designCheck, Status: lab.Failed, Text: strings.TrimPrefix(err.Error(), "scenario: ")})
		return
	}
	passed, runs := 0, len(s.Runs())
	for i := range runs {
		run := s.Run(i)
		r := lab.Result{Check: &lab.Check{Name: fmt.Sprintf("run-%d", i+1), Title: run.Title}, Status: lab.Passed}
		if run.Passed() {
			passed++
		} else {
			r.Status, r.Text, r.Advice, r.Replay = lab.Failed, missed(run), strings.Join(run.Causes, " "), run.Text
		}
		send(r)
	}
	verdict := lab.Result{Check: &designCheck, Status: lab.Passed, Text: fmt.Sprintf("%d of %d runs passed.", passed, runs), Advice: strings.Join(s.Notes, " ")}
	if passed < runs {
		verdict.Status = lab.Failed
	}
	send(verdict)
}

func missed(run *exercise.Result) string {
	if run.Stopped != "" {
		return run.Stopped
	}
	var figures []string
	for _, f := range run.Figures {
		if !f.Met {
			figures = append(figures, fmt.Sprintf("%s: %s (target %s).", f.Target.Title, f.Got, f.Target.Bound))
		}
	}
	return strings.Join(figures, " ")
}
