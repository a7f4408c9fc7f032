package routes

import (
	"cmp"
	"encoding/json"
	"errors"
	"net/http"
	"slices"
	"strings"

	"quorumlab/server/internal/coursework/assignments"
)

var errOtherWork = errors.New("that assignment is for other work")

// An assignable is a lab, lesson or design exercise that a teacher can assign.
type assignable struct {
	assignments.Material      // without Spec
	Custom               bool // it is from a teacher's folder
	Minutes              int  // how long it takes, or 0 if that is unknown

	spec func() string
	// openSpec, unless nil, is the spec without the correct answers, which only a grader needs.
	openSpec func() string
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

func (s *Server) findAssignable(work string) (assignable, bool) {
	for _, a := range s.assignable() {
		if a.Work == work {
			a.Spec = a.spec()
			return a, true
		}
	}
	return assignable{}, false
}

// material returns something that can be assigned, with all that its grader needs.
func (s *Server) material(work string) (assignments.Material, bool) {
	a, ok := s.findAssignable(work)
	return a.Material, ok
}

// materialFile serves a material to a student's page, and to the teacher's grader, which posts an assignment's ID and key.
func (s *Server) materialFile(w http.ResponseWriter, r *http.Request) {
	a, ok := s.findAssignable(r.PathValue("kind") + "/" + r.PathValue("name"))
	switch {
	case !ok:
		s.notFound(w, r)
		return
	case a.openSpec == nil:
	case r.Method != http.MethodPost:
		a.Spec = a.openSpec()
	default:
		posted := postedKey(w, r)
		if work, err := s.Rooms.TaughtWork(r.Context(), posted.ID, posted.Key); work != a.Work {
			refuseKey(w, cmp.Or(err, errOtherWork).Error())
			return
		}
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("Content-Disposition", "attachment") // so that a base path is not added to what looks like a link
	_ = json.NewEncoder(w).Encode(a.Material)           // an error means that the client has disconnected
}
