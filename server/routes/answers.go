package routes

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"quorumlab/server/internal/content/exercises"
	"quorumlab/server/internal/pages"
	"quorumlab/server/internal/pages/sitelink"
	"quorumlab/server/lesson"
)

// Pages are the same for every reader, so they leave out the answers in a teacher's own material. This file is the only one that
// sends them, to a request with a key (package authorkey).

// heldAnswers is the response to a key (web/src/clients/class-client/answers.ts).
type heldAnswers struct {
	HTML   string          `json:"html"`
	Author bool            `json:"author"`         // the key is the author key
	Key    string          `json:"key,omitempty"`  // the folder's key
	Plan   json.RawMessage `json:"plan,omitempty"` // a lesson's classPlan, with its answers
}

// answers serves the page that asks for a folder's answers or, without an ID, for the list of folders. Its script then posts a key.
func (s *Server) answers(w http.ResponseWriter, r *http.Request) {
	id := r.PathValue("id")
	page, ok := s.answersOf(id)
	if !ok {
		s.notFound(w, r)
		return
	}
	w.Header().Set("X-Robots-Tag", "noindex")
	if r.Method == http.MethodPost {
		s.sendAnswers(w, r, page)
		return
	}
	frame := s.withBundle(s.reader(r, page.Heading(), pages.AnswersDescription), "answers")
	frame.Canonical = ""
	s.page(w, r, http.StatusOK, pages.AnswersShell(s.roomed(frame), id, page.Heading()))
}

func (s *Server) answersOf(id string) (page pages.Answers, ok bool) {
	now := s.now()
	page.ID = id
	if id == "" {
		page.Folders = now.foldersWithAnswers()
		return page, true
	}
	if i := slices.IndexFunc(now.Exercises, func(e *exercises.Exercise) bool { return e.ID == id }); i >= 0 {
		page.Title, page.Exercise = now.Exercises[i].Variant.Title, now.Exercises[i]
		return page, true
	}
	l, ok := now.lesson(id, lesson.English)
	if !ok || !l.Custom {
		return page, false
	}
	page.Title, page.Plan = l.Name(), s.planWithAnswers(l)
	for _, language := range now.Lessons.Languages(id) {
		translation, _ := now.lesson(id, language)
		page.Lessons = append(page.Lessons, translation)
	}
	return page, true
}

func (m *content) foldersWithAnswers() (all []pages.AnswersFolder) {
	if m.Lessons != nil {
		for _, l := range m.Lessons.Lessons() {
			if l.Custom {
				all = append(all, pages.AnswersFolder{ID: l.ID, Title: l.Name()})
			}
		}
	}
	for _, e := range m.Exercises {
		all = append(all, pages.AnswersFolder{ID: e.ID, Title: e.Variant.Title})
	}
	return all
}

func (s *Server) sendAnswers(w http.ResponseWriter, r *http.Request, page pages.Answers) {
	key := postedKey(w, r).Key
	sent := heldAnswers{Author: s.AuthorKey.Is(key)}
	if !sent.Author && (page.ID == "" || !s.AuthorKey.Opens(page.ID, key)) {
		refuseKey(w, pages.AnswersWrongKey)
		return
	}
	page.Frame = s.frame(r, "", "")
	var text strings.Builder
	if err := page.Body().Render(r.Context(), &text); err != nil {
		panic(err) // it writes to memory
	}
	sent.HTML, sent.Plan = text.String(), json.RawMessage(planJSON(page.Plan, 0))
	if page.ID != "" {
		sent.Key = s.AuthorKey.For(page.ID)
		sent.HTML = withFileKey(sent.HTML, page.ID, sent.Key)
	}
	sent.HTML = string(sitelink.Prefix([]byte(sent.HTML), s.base)) // withBasePath leaves the response to a POST alone
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	_, _ = w.Write(asJSON(sent)) // an error means that the client has disconnected
}

// withFileKey adds a folder's key to the links to its files, because a browser sends nothing else with its request for an image.
func withFileKey(html, id, key string) string {
	files := `="` + (&url.URL{Path: "/lessons/" + id + "/files/"}).String()
	parts := strings.Split(html, files)
	for i := 1; i < len(parts); i++ {
		end := strings.IndexAny(parts[i], `#"`)
		parts[i] = parts[i][:end] + "?key=" + key + parts[i][end:]
	}
	return strings.Join(parts, files)
}

// A keyRequest is the body of a request for answers.
type keyRequest struct {
	ID  string `json:"id"` // of an assignment, if the key is its teacher's
	Key string `json:"key"`
}

const keyRequestMax = 4 << 10 // bytes

// postedKey reads a request's body. A malformed one has no key, and is refused like a wrong one.
func postedKey(w http.ResponseWriter, r *http.Request) (posted keyRequest) {
	if json.NewDecoder(http.MaxBytesReader(w, r.Body, keyRequestMax)).Decode(&posted) != nil {
		return keyRequest{}
	}
	return posted
}

// refuseKey responds with a refusal in the form of package wire.
func refuseKey(w http.ResponseWriter, say string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(http.StatusForbidden)
	fmt.Fprintf(w, `{"error":{"code":"key","say":%s}}`, asJSON(say))
}

// problemLines returns what an error page says of problems.
func (s *Server) problemLines(problems lesson.Problems) (lines []string) {
	for _, p := range problems {
		if s.Shelf.InAnswer(p) {
			p.Text = pages.AnswersProblem
		}
		lines = append(lines, p.Error())
	}
	return lines
}
