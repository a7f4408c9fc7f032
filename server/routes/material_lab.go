package routes

import (
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/pages"
)

// assignableLabs lists the labs. A lab's spec is its checks, with those that it includes written out.
func (s *Server) assignableLabs() (all []assignable) {
	for _, l := range s.labs() {
		all = append(all, assignable{
			Material: assignments.Material{Work: "lab/" + l.ID, Title: l.Title, Page: pages.LabPath(l.ID)},
			Custom:   l.Custom,
			Minutes:  l.Minutes,
			spec:     func() string { return l.ChecksText },
		})
	}
	return all
}
