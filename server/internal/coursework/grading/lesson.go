package grading

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/answerkey"
	"quorumlab/protocols/script/lab"
	"quorumlab/server/internal/coursework/lessonkey"
)

// assignLesson makes g grade with a lesson's key. Each item that has points becomes a check.
func (g *Grader) assignLesson(spec string) (err error) {
	if g.Lesson, err = answerkey.Parse(spec); err != nil {
		return err
	}
	g.Checks = &lab.Lab{}
	for _, it := range g.Lesson.Items {
		if it.Points() > 0 {
			g.Checks.Checks = append(g.Checks.Checks, lab.Check{Name: it.ID, Title: it.Title(), Points: it.Points()})
		}
	}
	return nil
}

// gradeLesson sends a result for each of those checks.
func gradeLesson(key *answerkey.Key, text string, lookup func(name string) *engine.Protocol, send func(lab.Result)) error {
	return key.Grade(text, lessonkey.Replayer(lookup), func(it *answerkey.Item, r answerkey.Result) {
		switch {
		case it.Points() == 0:
		case r.Passed:
			send(lab.Result{Status: lab.Passed})
		default:
			send(lab.Result{Status: lab.Failed, Text: r.Text, Replay: r.Replay})
		}
	})
}
