package routes

import (
	"net/url"

	"quorumlab/protocols/play/answerkey"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/lessonkey"
	"quorumlab/server/lesson"
)

// assignableLessons lists the lessons. A lesson's spec is its key, which covers its translations.
func (s *Server) assignableLessons() (all []assignable) {
	now := s.now()
	if now.Lessons == nil {
		return nil
	}
	for _, l := range now.Lessons.Lessons() {
		a := assignable{
			Material: assignments.Material{Work: "lesson/" + l.ID, Title: lesson.Plain(l.Head.Title.Source), Page: "/lessons/" + url.PathEscape(l.ID)},
			Custom:   l.Custom,
			Minutes:  l.Head.Minutes,
			spec:     func() string { return now.answerKey(l).String() },
		}
		if l.HoldsAnswers() {
			a.openSpec = func() string { return withoutRightOptions(now.answerKey(l)).String() }
		}
		all = append(all, a)
	}
	return all
}

func withoutRightOptions(k *answerkey.Key) *answerkey.Key {
	for _, item := range k.Items {
		for _, wording := range item.Wordings {
			for i := range wording.Options {
				wording.Options[i].Right = false
			}
		}
	}
	return k
}

func (m *content) answerKey(l *lesson.Lesson) *answerkey.Key {
	var translations []*lesson.Lesson
	for _, language := range m.Lessons.Languages(l.ID)[1:] {
		translation, _ := m.Lessons.Lesson(l.ID, language)
		translations = append(translations, translation)
	}
	return lessonkey.Of(l, translations, func(f *lesson.Figure) string {
		scenario, _ := m.Catalog.Scenario(f.Attributes(l.ID)["scenario"])
		return scenario.Module
	})
}
