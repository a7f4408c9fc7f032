package app

import (
	"log/slog"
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
	// Assets from an earlier build lack this style sheet. The page is readable without it.
	if sheet, err := s.Assets.URL("glossary.css"); err == nil {
		page.Styles = append(page.Styles, sheet)
	} else {
		s.Log.WarnContext(r.Context(), "serving the glossary without its style sheet", slog.Any("error", err))
	}
	s.page(w, r, http.StatusOK, page.Page())
}
