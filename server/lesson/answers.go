package lesson

import "errors"

// AnswersArePublic reads the key answers of a teacher's front matter.
func AnswersArePublic(answers Text) (bool, error) {
	if answers.Source != "" && answers.Source != "public" {
		return false, errors.New("answers: expected public; to keep the answers from students, remove this line")
	}
	return answers.Source == "public", nil
}

// HoldsAnswers reports whether the site keeps the lesson's solutions, and the answers in its class plan, from readers without a key.
func (l *Lesson) HoldsAnswers() bool {
	public, _ := AnswersArePublic(l.Head.Answers) // reading the lesson reports the error
	return l.Custom && !public
}
