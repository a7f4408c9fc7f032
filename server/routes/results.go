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
	words := s.words.Results
	page := pages.Results{Frame: s.withBundle(s.frame(r, words.Title, words.Description), "results"), Code: code}
	page.Canonical = ""
	w.Header().Set("X-Robots-Tag", "noindex")
	s.page(w, r, http.StatusOK, page.Page())
}
