package pages

import (
	"net/url"

	"quorumlab/server/internal/content/exercises"
	"quorumlab/server/lesson"
)

// Answers is what the site holds back of one of a teacher's folders or, without an ID, the list of those folders.
type Answers struct {
	Frame
	ID, Title string
	Folders   []AnswersFolder

	Exercise *exercises.Exercise
	Lessons  []*lesson.Lesson // a lesson, in each of its languages
	Plan     []Stage
}

// An AnswersFolder is a teacher's lesson or design exercise.
type AnswersFolder struct{ ID, Title string }

// The sentences about answers that handlers use.
const (
	AnswersDescription = "Solutions and poll answers for teachers’ own lessons and exercises."
	AnswersWrongKey    = "This link doesn’t open these answers. It may be incomplete, replaced, or for other work."
	AnswersProblem     = "this line may have an answer, so its error is not shown here; run `quorumlab lesson check` to see it"
)

const (
	answersTitle        = "Answers"
	answersOfTitle      = "Answers: {title}"
	answersNoScript     = "Turn on JavaScript to open the answers."
	answersHeld         = "Your teacher will share this when the work is over."
	answersHeldStatic   = "Your teacher hasn’t published this."
	answersHeldPlan     = "This page is public, so it leaves out the answers."
	answersOpen         = "Open the answers"
	answersNoFolders    = "This site has no lessons or design exercises besides the built-in ones."
	answersNoDiscussion = "This exercise has no discussion."
	answersNoneInLesson = "This lesson has no solutions and no class plan."
	answersDiscussion   = "Discussion"
	answersSolutions    = "Solutions"
	answersPlan         = "Class plan"
	answersOpenLesson   = "Open the lesson"
	answersOpenExercise = "Open the exercise"
)

// Heading reveals nothing but the folder's public title.
func (m Answers) Heading() string {
	if m.ID == "" {
		return answersTitle
	}
	return Put(answersOfTitle, "title", m.Title)
}

// solved returns the lesson's languages that have a solution.
func (m Answers) solved() (found []*lesson.Lesson) {
	for _, l := range m.Lessons {
		if len(l.Challenges())+len(l.Exercises()) > 0 {
			found = append(found, l)
		}
	}
	return found
}

func answersPath(id string) string { return "/answers/" + url.PathEscape(id) }
