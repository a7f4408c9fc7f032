package routes

import (
	"net/http"

	"quorumlab/server/internal/pages/gradebookpage"
)

// gradebook serves a class's page for its teacher. Its script checks that the class exists and that the reader has its key.
func (s *Server) gradebook(w http.ResponseWriter, r *http.Request) {
	s.gradebookOf(w, r, r.PathValue("id"), "")
}

// assignmentResults serves the gradebook of an assignment's class, which its script looks up.
func (s *Server) assignmentResults(w http.ResponseWriter, r *http.Request) {
	s.gradebookOf(w, r, "", r.PathValue("id"))
}

func (s *Server) gradebookOf(w http.ResponseWriter, r *http.Request, class, homework string) {
	frame := s.withBundle(s.frame(r, gradebookpage.Title, gradebookpage.Description), "gradebook")
	frame.Canonical = ""
	frame.Path = "/teach/gradebook" // selects Teach in the header
	w.Header().Set("X-Robots-Tag", "noindex")
	s.page(w, r, http.StatusOK, gradebookpage.Page(frame, class, homework))
}
