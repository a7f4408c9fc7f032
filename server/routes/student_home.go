package routes

import (
	"net/http"

	"quorumlab/server/internal/pages/studentpage"
)

// studentHome serves a student's homework and grades. Its script checks that the class exists and that the reader is in it.
func (s *Server) studentHome(w http.ResponseWriter, r *http.Request) {
	frame := s.withBundle(s.reader(r, studentpage.Title, studentpage.Description), "student")
	frame.Canonical = ""
	w.Header().Set("X-Robots-Tag", "noindex")
	s.page(w, r, http.StatusOK, studentpage.Page(frame, r.PathValue("id")))
}
