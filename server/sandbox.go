package server

import (
	"net/http"

	"quorumlab/server/catalog"
	"quorumlab/server/pages"
)

// sandbox serves a protocol's sandbox, followed by its scenarios.
func (s *Server) sandbox(w http.ResponseWriter, r *http.Request, p catalog.Protocol, scenario catalog.Scenario) {
	frame := s.previewed(r, s.figured(s.reader(r, p.Title+": "+p.Sandbox.Question, p.About)), "play/"+p.Name)
	frame.Preloads, frame.Engine = s.files.SandboxNeeds, s.engine(scenario.Module)
	if s.URL != "" {
		frame.Canonical = s.URL + "/play/" + p.Name
	}
	s.page(w, r, http.StatusOK, pages.Sandbox{
		Play:    pages.Play{Frame: frame, Scenario: scenario, Protocol: p, At: momentAsked(r), Lines: s.lines(r, scenario, p, "")},
		Figures: s.now().Catalog.Figures(p.Name),
		AsPart:  s.now().Catalog.SystemFigures(p.Name),
		Path:    s.now().path,
	}.Page())
}
