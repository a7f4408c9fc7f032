package routes

import (
	"net/http"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/server/lesson/interview"
)

func withQuestions(t *testing.T) func(*Server) {
	t.Helper()
	bank, err := interview.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, q := range bank.Questions() {
		if err := q.Parts.Tell(all.Protocol); err != nil {
			t.Fatal(err)
		}
	}
	return func(s *Server) { s.Interview = bank }
}

func TestAQuestionPageHasDemonstrationAnswerAndFollowUpsInOrder(t *testing.T) {
	s := start(t, withQuestions(t))
	list := s.ask(t, "GET", "/interview").body
	for _, q := range s.Interview.Questions() {
		if !strings.Contains(list, `href="/interview/`+q.ID+`"`) {
			t.Errorf("%s is not in the list", q.ID)
		}
		r, at := s.ask(t, "GET", "/interview/"+q.ID), 0
		if r.StatusCode != http.StatusOK {
			t.Fatalf("%s: got %d", q.ID, r.StatusCode)
		}
		for _, want := range []string{"<h1>", q.Head.Asked.HTML, "Demonstrate it: ", "<quorum-lab", "<form", "Answer in one sentence", q.Head.Answer.HTML, "Follow-up questions", q.Head.Next[0].Answer.HTML} {
			i := strings.Index(r.body[at:], want)
			if i < 0 {
				t.Fatalf("%s: expected %q next in\n%s", q.ID, want, r.body[at:])
			}
			at += i
		}
	}
}

func TestAQuestionFormHasItsCasesButNotTheCorrectAnswers(t *testing.T) {
	s := start(t, withQuestions(t))
	body := s.ask(t, "GET", "/interview/tx-1").body
	form, _, _ := strings.Cut(body[strings.Index(body, "<form"):], "<details")
	if !strings.Contains(form, `data-tries="at 2ms crash n1`) || strings.Contains(form, "data-right") {
		t.Errorf("got %s", form)
	}
}

func TestAnUnknownQuestionIsNotFound(t *testing.T) {
	if r := start(t, withQuestions(t)).ask(t, "GET", "/interview/none"); r.StatusCode != http.StatusNotFound || !strings.Contains(r.body, "There is no question called none.") {
		t.Errorf("got %d: %s", r.StatusCode, r.body)
	}
	if r := start(t, nil).ask(t, "GET", "/interview"); r.StatusCode != http.StatusOK || !strings.Contains(r.body, "There are no questions yet.") {
		t.Errorf("without questions: got %d", r.StatusCode)
	}
}
