package routes

import (
	"errors"
	"net/http"
	"strings"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/pages"
)

// assignmentLink redirects a student to the assignment's page. Browsers keep the fragment, which a private link has.
func (s *Server) assignmentLink(w http.ResponseWriter, r *http.Request) {
	id, words := r.PathValue("id"), s.words.AssignmentLink
	w.Header().Set("Cache-Control", "no-store")
	switch page, err := s.Rooms.AssignmentPage(r.Context(), id); {
	case errors.Is(err, assignments.ErrDamaged):
		s.linkFailure(w, r, http.StatusServiceUnavailable, words.Down, err.Error())
	case err != nil:
		s.linkFailure(w, r, http.StatusServiceUnavailable, words.Down, words.DownText)
	case page == "":
		s.linkFailure(w, r, http.StatusNotFound, words.Gone, words.GoneText)
	case strings.Contains(page, "?"):
		http.Redirect(w, r, page+"&assignment="+id, http.StatusFound)
	default:
		http.Redirect(w, r, page+"?assignment="+id, http.StatusFound)
	}
}

func (s *Server) linkFailure(w http.ResponseWriter, r *http.Request, status int, heading, text string) {
	page := pages.Failure{Frame: s.reader(r, heading, text), Heading: heading, Text: text}
	page.Canonical = ""
	s.page(w, r, status, page.Page())
}
