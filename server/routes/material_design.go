package routes

import (
	"quorumlab/protocols/compose/exercise"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/pages"
)

// assignableDesigns lists the design exercises. Only a teacher's has a spec.
func (s *Server) assignableDesigns() (all []assignable) {
	if !s.runsSystems() {
		return nil
	}
	add := func(e *exercise.Exercise, spec string) {
		all = append(all, assignable{
			Material: assignments.Material{Work: "design/" + e.Name, Title: e.Title, Page: pages.DesignExercisePath(e)},
			Custom:   spec != "",
			spec:     func() string { return spec },
		})
	}
	for _, e := range exercise.All() {
		add(e, "")
	}
	for _, e := range s.now().Exercises {
		add(e.Variant, e.Spec)
	}
	return all
}
