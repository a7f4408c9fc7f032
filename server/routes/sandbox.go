package routes

import (
	"net/http"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// sandbox serves a protocol's sandbox.
func (s *Server) sandbox(w http.ResponseWriter, r *http.Request, p catalog.Protocol, scenario catalog.Scenario) {
	frame := s.previewed(r, s.figured(s.frame(r, p.Title+": "+p.Sandbox.Question, p.About)), "play/"+p.Name)
	if !namesRoom(r) { // a room runs the full module
		scenario = s.onStarter(scenario)
	}
	frame.Preloads, frame.Engine = s.files.SandboxNeeds, s.engine(scenario.Module)
	if s.URL != "" {
		frame.Canonical = s.URL + "/play/" + p.Name
	}
	s.page(w, r, http.StatusOK, pages.Sandbox{
		Play: pages.Play{Frame: frame, Scenario: scenario, Protocol: p, At: momentAsked(r), Lines: s.lines(r, scenario, p, ""), Related: s.relatedTo(p), InRoom: namesRoom(r)},
	}.Page())
}

// scenariosTab serves the list of a protocol's scenarios. Without a sandbox, that list is the protocol's main page.
func (s *Server) scenariosTab(w http.ResponseWriter, r *http.Request) {
	p, ok := s.protocol(w, r)
	switch {
	case !ok:
	case p.Sandbox == nil:
		http.Redirect(w, r, "/play/"+p.Name, http.StatusFound)
	default:
		s.scenarioList(w, r, p)
	}
}
