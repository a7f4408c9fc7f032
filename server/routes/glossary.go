package routes

import (
	"net/http"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// glossary serves the glossary page.
func (s *Server) glossary(w http.ResponseWriter, r *http.Request) {
	now := s.now()
	page := pages.Glossary{
		Frame:       s.asked(s.reader(r, s.words.Glossary.Title, s.words.Glossary.Description)),
		Definitions: catalog.Definitions(now.path, now.Catalog),
	}
	page.Frame = s.withStyles(page.Frame, "glossary")
	s.page(w, r, http.StatusOK, page.Page())
}
