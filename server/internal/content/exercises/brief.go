package exercises

import (
	"cmp"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
)

type frontMatter struct {
	Title   lesson.Text            `yaml:"title"`
	Summary lesson.Text            `yaml:"summary"`
	Order   int                    `yaml:"order"`
	Base    lesson.Text            `yaml:"base"`
	Budget  lesson.Text            `yaml:"budget"`
	Load    lesson.Text            `yaml:"load"`
	Targets map[string]lesson.Text `yaml:"targets"`
	Answers lesson.Text            `yaml:"answers"`
}

// readBrief reads exercise.md from the exercise's folder in files.
func (e *Exercise) readBrief(files fs.FS) lesson.Problems {
	var head frontMatter
	file := e.ID + "/" + BriefFile
	doc, problems := lesson.ReadDocument(files, file, &head)
	title := cmp.Or(lesson.Plain(head.Title.Source), doc.Head.Title.Source)
	if title == "" && len(problems) == 0 {
		problems = append(problems, lesson.Problem{File: file, Line: 1, Text: "missing title: add it to the front matter, or start the file with a heading, such as # Design a checkout"})
	}
	if head.Order < 0 {
		problems = append(problems, lesson.Problem{File: file, Line: 2, Text: "order can't be negative"})
	}
	if head.Base.Source != "" {
		problems = append(problems, e.readSpec(file, head)...)
	} else if len(problems) == 0 {
		problems = append(problems, lesson.Problem{File: file, Line: 1, Text: "missing base: name a built-in exercise in the front matter, one of " + strings.Join(Bases(), ", ")})
	}
	if e.Variant != nil {
		e.Variant.Name, e.Variant.Title, e.Variant.Summary, e.Variant.Keywords = e.ID, title, lesson.Plain(head.Summary.Source), nil
	}
	public, err := lesson.AnswersArePublic(head.Answers)
	if err != nil {
		problems = append(problems, lesson.Problem{File: file, Line: head.Answers.Line, Text: err.Error()})
	}
	e.Base, e.Order, e.PublicAnswers = head.Base.Source, head.Order, public
	e.divide(doc)
	return append(problems, labs.LinksToSolutions(files, file, doc.Attachments)...)
}

// readSpec sets Spec and Variant. It parses the spec after each setting, so that every wrong one is reported with its line in the file.
func (e *Exercise) readSpec(file string, head frontMatter) (problems lesson.Problems) {
	set := func(key string, value lesson.Text) {
		if value.Source == "" {
			return
		}
		spec := e.Spec + strings.Join(strings.Fields(key), "-") + " " + strings.Join(strings.Fields(value.Source), " ") + "\n"
		if variant, err := exercise.ParseSpec(spec); err != nil {
			problems = append(problems, lesson.Problem{File: file, Line: value.Line, Text: lesson.In(file, err).Text})
		} else {
			e.Spec, e.Variant = spec, variant
		}
	}
	if set("base", head.Base); e.Variant == nil {
		return problems
	}
	set("load", head.Load)
	set("budget", head.Budget)
	for _, name := range slices.Sorted(maps.Keys(head.Targets)) {
		set(name, head.Targets[name])
	}
	return problems
}

// Bases returns the names of the built-in exercises.
func Bases() (names []string) {
	for _, e := range exercise.All() {
		names = append(names, e.Name)
	}
	return names
}
