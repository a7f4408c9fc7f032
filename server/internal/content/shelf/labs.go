package shelf

import (
	"errors"
	"io/fs"
	"path"
	"slices"

	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
)

// labFiles returns the lab.md of every folder that has one.
func labFiles(files fs.FS) []string {
	found, _ := fs.Glob(files, "*/"+labs.TaskFile) // the pattern is valid
	return slices.DeleteFunc(found, func(name string) bool { return name[0] == '.' || name[0] == '_' })
}

// readLabs returns the labs in files, in order, and why any others were skipped.
func readLabs(files fs.FS, course *lesson.Course) (found []*labs.Lab, problems lesson.Problems) {
	for _, file := range labFiles(files) {
		id := path.Dir(file)
		if !labs.Is(files, id) {
			continue
		}
		if err := labs.CheckID(id); err != nil {
			problems = append(problems, lesson.Problem{File: file, Text: err.Error()})
			continue
		}
		l, err := labs.Read(files, id)
		if wrong, ok := errors.AsType[lesson.Problems](err); ok {
			problems = append(problems, wrong...)
		} else if _, ok := course.Lesson(l.Lesson, lesson.English); !ok && l.Lesson != "" {
			problems = append(problems, lesson.Problem{File: file, Line: l.LessonLine, Text: "lesson: no lesson has the ID " + l.Lesson})
		} else if wrong := l.Declare(); wrong != nil {
			problems = append(problems, wrong...)
		} else {
			found = append(found, l)
		}
	}
	labs.Sort(found)
	return found, problems
}
