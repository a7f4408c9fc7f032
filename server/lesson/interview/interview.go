package interview

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"quorumlab/server/lesson"
)

// Folder is the subdirectory of the lessons that holds the questions.
const Folder = "interview"

// A Question is one interview question with its answer.
type Question struct {
	ID    string // the file's base name, such as "con-2"
	Head  Head
	Parts *lesson.Lesson // the figures and other blocks
}

// A Head is a question's front matter.
type Head struct {
	Asked    lesson.Text   `yaml:"asked"`
	Topic    lesson.Text   `yaml:"topic"`
	Order    int           `yaml:"order"`
	Show     lesson.Text   `yaml:"show"`
	Catches  lesson.Text   `yaml:"catches"`
	Answer   lesson.Text   `yaml:"answer"`
	Next     []Next        `yaml:"next"`
	Protocol lesson.Text   `yaml:"protocol"`
	Lessons  []lesson.Text `yaml:"lessons"`
}

// Next is a follow-up question, with its answer and a scenario that demonstrates it.
type Next struct {
	Ask     lesson.Text `yaml:"ask"`
	Catches lesson.Text `yaml:"catches"`
	Answer  lesson.Text `yaml:"answer"`
	Run     lesson.Text `yaml:"run"`
	At      lesson.Text `yaml:"at,optional"`
}

// Prose returns the fields that are rendered as Markdown.
func (h *Head) Prose() []*lesson.Text {
	texts := []*lesson.Text{&h.Asked, &h.Show, &h.Catches, &h.Answer}
	for i := range h.Next {
		n := &h.Next[i]
		texts = append(texts, &n.Ask, &n.Catches, &n.Answer)
	}
	return texts
}

// A Topic is an ordered group of related questions.
type Topic struct {
	Title     string
	Questions []*Question
}

// A Bank holds all questions.
type Bank struct{ questions []*Question }

// Load parses the questions in files. If any are invalid, the error is a lesson.Problems that lists every problem.
func Load(files fs.FS) (*Bank, error) {
	found, err := fs.Glob(files, Folder+"/*.md")
	if err != nil {
		return nil, fmt.Errorf("interview: %w", err)
	}
	b := &Bank{}
	var problems lesson.Problems
	for _, file := range found {
		q := &Question{ID: strings.TrimSuffix(path.Base(file), ".md")}
		parts, ps := lesson.Read(files, file, &q.Head)
		parts.Head.Protocol, parts.Head.Needs = q.Head.Protocol, q.Head.Lessons
		q.Parts = parts
		problems = append(problems, ps...)
		b.questions = append(b.questions, q)
	}
	slices.SortStableFunc(b.questions, func(a, b *Question) int { return cmp.Compare(a.Head.Order, b.Head.Order) })
	for i, q := range b.questions[min(1, len(b.questions)):] {
		if b.questions[i].Head.Order == q.Head.Order {
			problems = append(problems, lesson.Problem{File: q.Parts.File, Line: 2, Text: "order: this position is already used by " + b.questions[i].ID})
		}
	}
	return b, problems.Err()
}

// Questions returns all questions in order.
func (b *Bank) Questions() []*Question { return b.questions }

// Question returns the question with the given ID.
func (b *Bank) Question(id string) (*Question, bool) {
	for _, q := range b.questions {
		if q.ID == id {
			return q, true
		}
	}
	return nil, false
}

// Topics returns the questions grouped by topic.
func (b *Bank) Topics() []Topic {
	var topics []Topic
	for _, q := range b.questions {
		if n := len(topics); n == 0 || topics[n-1].Title != q.Head.Topic.Source {
			topics = append(topics, Topic{Title: q.Head.Topic.Source})
		}
		last := &topics[len(topics)-1]
		last.Questions = append(last.Questions, q)
	}
	return topics
}

// Around returns the previous and next questions, or nil at either end.
func (b *Bank) Around(q *Question) (before, after *Question) {
	i := slices.Index(b.questions, q)
	if i > 0 {
		before = b.questions[i-1]
	}
	if i+1 < len(b.questions) {
		after = b.questions[i+1]
	}
	return before, after
}

// Without returns a copy of the bank without the questions for which omit returns true.
func (b *Bank) Without(omit func(*Question) bool) *Bank {
	return &Bank{slices.DeleteFunc(slices.Clone(b.questions), omit)}
}
