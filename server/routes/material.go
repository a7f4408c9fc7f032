package routes

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/assignments"
)

// An assignable is a lab, lesson or design exercise that a teacher can assign.
type assignable struct {
	assignments.Material      // without Spec
	Custom               bool // it is from a teacher's folder
	Minutes              int  // how long it takes, or 0 if that is unknown

	spec func() string
}

// kind is "lab", "lesson" or "design".
func (a assignable) kind() string {
	kind, _, _ := strings.Cut(a.Work, "/")
	return kind
}

// assignable lists everything that can be assigned, by kind and in the site's order.
func (s *Server) assignable() []assignable {
	return slices.Concat(
		s.assignableLabs(),
		s.assignableLessons(),
		s.assignableDesigns(),
	)
}

// material returns something that can be assigned, with all that its grader needs.
func (s *Server) material(work string) (assignments.Material, bool) {
	for _, a := range s.assignable() {
		if a.Work == work {
			a.Spec = a.spec()
			return a.Material, true
		}
	}
	return assignments.Material{}, false
}

// materialFile serves a material to the teacher's grader. It has nothing that the students' page doesn't.
func (s *Server) materialFile(w http.ResponseWriter, r *http.Request) {
	m, ok := s.material(r.PathValue("kind") + "/" + r.PathValue("name"))
	if !ok {
		s.notFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Disposition", "attachment") // so that a base path is not added to what looks like a link
	_ = json.NewEncoder(w).Encode(m)                    // an error means that the client has disconnected
}
