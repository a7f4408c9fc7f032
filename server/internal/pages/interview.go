package pages

import (
	"slices"
	"strings"

	"github.com/a-h/templ"

	"quorumlab/protocols/compose/exercise"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// Interview is the list of all questions.
type Interview struct {
	Frame
	Topics  []interview.Topic
	Designs []*exercise.Exercise
}

// Practice is the review page of a practice session.
type Practice struct {
	Interview
	Read map[string][]*lesson.Lesson // related lessons, by question ID
}

// Asked is the page of one question. It is built from the same blocks as a lesson.
type Asked struct {
	Lesson
	Question      *interview.Question
	Topic         interview.Topic
	Before, After *interview.Question // in the list of all questions; nil at either end
	Read          []*lesson.Lesson    // related lessons
}

func (m Asked) interviewWords() *InterviewWords { return &m.Words.Interview }

// place returns the question's position in its topic, starting at 1.
func (m Asked) place() int { return 1 + slices.Index(m.Topic.Questions, m.Question) }

// storageKey returns the name under which the browser saves the reader's answer.
func storageKey(q *interview.Question) string { return interview.Folder + "/" + q.ID }

// storageKeys returns the storage keys of a topic's questions, separated by spaces.
func storageKeys(t interview.Topic) string {
	var all []string
	for _, q := range t.Questions {
		all = append(all, storageKey(q))
	}
	return strings.Join(all, " ")
}

// DesignExercisePath returns the page of a design exercise.
func DesignExercisePath(e *exercise.Exercise) string { return "/design?exercise=" + e.Name }

// designKey returns the name under which the browser saves a design exercise's progress. web/src/pages/exercise/exercise.ts has the same.
func designKey(e *exercise.Exercise) string { return "design/" + e.Name }

// designKeys returns the storage keys of design exercises, separated by spaces.
func designKeys(exercises []*exercise.Exercise) string {
	var all []string
	for _, e := range exercises {
		all = append(all, designKey(e))
	}
	return strings.Join(all, " ")
}

// practicePool lists the question IDs for a practice session, separated by spaces within a topic and by commas between topics.
func practicePool(topics []interview.Topic) string {
	var all []string
	for _, t := range topics {
		var ids []string
		for _, q := range t.Questions {
			ids = append(ids, q.ID)
		}
		all = append(all, strings.Join(ids, " "))
	}
	return strings.Join(all, ",")
}

// casesAttributes returns the data attributes of a multiple-choice form.
func casesAttributes(b *lesson.Cases) templ.Attributes {
	return templ.Attributes{"data-cases": b.Name.Source, "data-runs": b.Runs.Source, "data-so": b.So.Source, "data-otherwise": b.Otherwise.Source}
}

// caseAttributes returns the data attributes that describe the runs which decide one option.
func caseAttributes(b *lesson.Cases, c *lesson.Case) templ.Attributes {
	return templ.Attributes{"data-figure": b.FigureOf(c).Source, "data-rules": b.RulesOf(c), "data-tries": strings.Join(c.Tries, "\n\n")}
}

// outcome returns a case's expected result, for readers without JavaScript. The script gets it from the engine instead.
func outcome(b *lesson.Cases, c *lesson.Case) string {
	if c.Right {
		return b.So.Source
	}
	return b.Otherwise.Source
}

// inputType returns the type of input that selects a case.
func inputType(b *lesson.Cases) string {
	if b.One {
		return "radio"
	}
	return "checkbox"
}

// playURL returns the playground URL for a follow-up question's run, at its time of interest.
func playURL(n interview.Next) templ.SafeURL {
	at := ""
	if n.At.Source != "" {
		at = "?at=" + strings.ReplaceAll(n.At.Source, "#", "%23")
	}
	return templ.SafeURL("/play/" + n.Run.Source + at)
}
