package routes

import (
	"log/slog"

	"quorumlab/server/internal/content/labs"
)

// labs returns the built-in labs, followed by the teacher's. Why a teacher's lab is missing is in s.now().problemsOf(id).
func (s *Server) labs() []*labs.Lab {
	all, err := labs.BuiltIn()
	if err != nil {
		s.Log.Error("skipping a built-in lab with errors", slog.String("why", err.Error()))
	}
	return append(all, s.now().Labs...)
}
