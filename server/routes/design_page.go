package routes

import (
	"net/http"

	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/scenario"
	"quorumlab/server/internal/pages"
)

// design serves the canvas. The reader's design is in the browser's storage and the URL's fragment, so the server sees it only in a room.
func (s *Server) design(w http.ResponseWriter, r *http.Request) {
	words := s.words.Design
	name, now := r.URL.Query().Get("exercise"), s.now()
	if problems := now.problemsOf(name); len(problems) > 0 && exercise.Find(name) == nil {
		s.hasErrors(w, r, words.HasErrors, words.HasErrorsText, problems)
		return
	}
	page := pages.Design{Frame: s.figured(s.frame(r, words.Heading, words.Description)), Text: edit.Empty(), Palette: edit.Palette(), InRoom: namesRoom(r)}
	for _, e := range now.Exercises {
		if e.ID == name || s.Static { // a static host serves one page for every query
			page.Exercises = append(page.Exercises, e)
		}
	}
	page.Designs = s.designExercises()
	page.Preloads = s.files.WholeNeeds
	if name := r.URL.Query().Get("exercise"); name != "" {
		page.Assignable = s.offerAssign(r, "design/"+name)
	}
	page.Frame = s.withBundle(page.Frame, "design")
	if systems, _ := s.Catalog.Protocol(scenario.System); systems.IsSystem() {
		page.Groups = systems.Groups
	}
	s.page(w, r, http.StatusOK, page.Page())
}
