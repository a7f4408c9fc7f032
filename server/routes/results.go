package routes

import (
	"net/http"

	"quorumlab/server/internal/pages"
	"quorumlab/server/rooms/journal"
)

// roomResults serves the results page of a room. Its script checks that the room exists and that the reader teaches it.
func (s *Server) roomResults(w http.ResponseWriter, r *http.Request) {
	code, ok := journal.ReadCode(r.PathValue("code"))
	if !ok {
		s.notFound(w, r)
		return
	}
	s.results(w, r, pages.Results{Code: code})
}

// assignmentResults serves the same page for an assignment.
func (s *Server) assignmentResults(w http.ResponseWriter, r *http.Request) {
	s.results(w, r, pages.Results{Assignment: r.PathValue("id")})
}

func (s *Server) results(w http.ResponseWriter, r *http.Request, page pages.Results) {
	words := s.words.Results
	page.Frame = s.frame(r, words.Title, words.Description)
	page.Canonical = ""
	page.Frame = s.withBundle(page.Frame, "results")
	w.Header().Set("X-Robots-Tag", "noindex")
	s.page(w, r, http.StatusOK, page.Page())
}
