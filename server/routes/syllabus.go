package routes

import (
	"net/http"

	"quorumlab/server/internal/pages"
)

// syllabus serves the 12-week course and its textbook readings.
func (s *Server) syllabus(w http.ResponseWriter, r *http.Request) {
	words := s.words.Syllabus
	page := pages.Syllabus{Frame: s.reader(r, words.Title, words.Description), Path: s.now().path}
	s.page(w, r, http.StatusOK, page.Page())
}
