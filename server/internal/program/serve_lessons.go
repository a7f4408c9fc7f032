package program

import (
	"errors"
	"fmt"
	"sync"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// pendingTells holds the call of Lesson.Tell for each built-in text. Tell builds a cluster for every challenge and experiment, which
// would double the start-up time, so it runs on a text's first request.
type pendingTells map[*lesson.Lesson]func() error

// prepare calls Tell once for a built-in text, and ignores others.
func (p pendingTells) prepare(l *lesson.Lesson) {
	if once, ok := p[l]; ok && once() != nil {
		panic(fmt.Sprintf("a built-in lesson is invalid, which the tests of package lessons rule out: %v", once()))
	}
}

// check calls Tell for all texts now, and returns their errors.
func (p pendingTells) check() error {
	var problems []error
	for _, once := range p {
		problems = append(problems, once())
	}
	return errors.Join(problems...)
}

// builtinTexts loads the built-in lessons and interview questions.
func builtinTexts() (*lesson.Course, *interview.Bank, pendingTells, error) {
	c, errCourse := lesson.Load(lessons.Files)
	questions, errQuestions := interview.Load(lessons.Files)
	if err := errors.Join(errCourse, errQuestions); err != nil {
		return nil, nil, nil, err
	}
	texts := c.All()
	for _, q := range questions.Questions() {
		texts = append(texts, q.Parts)
	}
	pending := make(pendingTells, len(texts))
	for _, l := range texts {
		pending[l] = sync.OnceValue(func() error { return l.Tell(all.Protocol) })
	}
	return c, questions, pending, nil
}
