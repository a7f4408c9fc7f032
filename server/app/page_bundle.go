package app

import (
	"log/slog"
	"net/http"

	"quorumlab/server/internal/pages"
)

// withBundle adds the style sheet and the script of that name to a page. Assets from an earlier build may lack them.
func (s *Server) withBundle(r *http.Request, f pages.Frame, name string) pages.Frame {
	for file, list := range map[string]*[]string{name + ".css": &f.Styles, name + ".js": &f.Scripts} {
		url, err := s.Assets.URL(file)
		if err != nil {
			s.Log.WarnContext(r.Context(), "serving a page without one of its files", slog.Any("error", err))
			continue
		}
		*list = append(*list, url)
	}
	return f
}
