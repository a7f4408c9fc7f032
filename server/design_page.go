package server

import (
	"log/slog"
	"net/http"

	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/scenario"
	"quorumlab/server/pages"
)

// design serves the canvas. The reader's design is in the URL's fragment, so the server sees it only in a room.
func (s *Server) design(w http.ResponseWriter, r *http.Request) {
	words := s.words.DesignOrEnglish()
	page := pages.Design{Frame: s.figured(s.frame(r, words.Heading, words.Description)), Text: edit.Empty(), Palette: edit.Palette(), InRoom: namesRoom(r)}
	page.Preloads = s.files.WholeNeeds
	for name, list := range map[string]*[]string{"design.css": &page.Styles, "design.js": &page.Scripts} {
		if url, err := s.Assets.URL(name); err == nil {
			*list = append(*list, url)
		} else { // assets from an earlier build
			s.Log.WarnContext(r.Context(), "serving the canvas without one of its files", slog.Any("error", err))
		}
	}
	if systems, _ := s.Catalog.Protocol(scenario.System); systems.IsSystem() {
		page.Starts = systems.Scenarios
	}
	s.page(w, r, http.StatusOK, page.Page())
}
