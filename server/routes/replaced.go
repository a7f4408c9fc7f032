package routes

import (
	"slices"
	"strings"

	"quorumlab/server/assets"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
	"quorumlab/server/lesson/interview"
)

// withoutDisplaced leaves out the built-in lessons and interview questions that need a protocol that a user's replaces.
func withoutDisplaced(c Config) Config {
	if ids := c.Catalog.DisplacedLessons(); len(ids) > 0 && c.Lessons != nil {
		c.Lessons = c.Lessons.Without(ids)
	}
	if c.Interview != nil {
		c.Interview = c.Interview.Without(func(q *interview.Question) bool {
			return slices.ContainsFunc(q.Parts.Figures(), func(f *lesson.Figure) bool {
				return c.Catalog.Displaces("lesson/" + interview.Folder + "/" + f.Name.Source)
			})
		})
	}
	return c
}

// hideReplacedPictures keeps the pictures of a built-in lesson or protocol off the pages of a user's own that has the same name.
func (s *Server) hideReplacedPictures() {
	var own []string
	for _, p := range s.Catalog.Protocols() {
		if p.Module == assets.Own {
			own = append(own, p.Name)
			delete(s.thumbnails, catalog.ProtocolThumbnail(p.Name))
		}
	}
	prerendered := s.first
	s.first = func(key string) (pages.First, bool) {
		_, rest, _ := strings.Cut(key, " ") // see catalog.FirstKey
		name, _, _ := strings.Cut(rest, " ")
		protocol, _, _ := strings.Cut(name, "/")
		if slices.Contains(own, protocol) || s.Shelf != nil && slices.Contains(s.now().Lessons.Removed(), catalog.Scenario{Name: name}.Lesson()) {
			return pages.First{}, false
		}
		return prerendered(key)
	}
}
