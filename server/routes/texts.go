package routes

import (
	"encoding/json"
	"net/http"
	"strings"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// scenarioFile answers with a built-in scenario as it was written, /scenarios/raft/leader-crash.txt, or with all that a
// figure of it starts from, as .json.
func (s *Server) scenarioFile(w http.ResponseWriter, r *http.Request) {
	file := r.PathValue("file")
	name, asText := strings.CutSuffix(file, ".txt")
	name, asJSON := strings.CutSuffix(name, ".json")
	scenario, ok := s.now().Catalog.Scenario(name)
	switch {
	case ok && asText && !asJSON:
		w.Header().Set("Content-Type", "text/plain; charset=utf-8")
		s.answer(w, r, http.StatusOK, []byte(scenario.Text))
	case ok && asJSON && !asText:
		w.Header().Set("Content-Type", "application/json")
		s.answer(w, r, http.StatusOK, s.started(scenario))
	default:
		http.Error(w, "scenario not found: /play lists all scenarios, and /scenarios/NAME.txt serves their text", http.StatusNotFound)
	}
}

// allScenarios lists what can be played, by protocols, those with most to play first: runs with a mistake come last.
func (s *Server) allScenarios(w http.ResponseWriter, r *http.Request) {
	type scenario struct {
		Name  string `json:"name"`
		Title string `json:"title"`
	}
	type protocol struct {
		Title     string     `json:"title"`
		Scenarios []scenario `json:"scenarios"`
	}
	all := []protocol{}
	c := s.now().Catalog
	for _, p := range c.AndSystems(c.Richest()) {
		listed := protocol{Title: p.Title, Scenarios: []scenario{}}
		for _, g := range p.Groups {
			for _, x := range g.Scenarios {
				listed.Scenarios = append(listed.Scenarios, scenario{x.Name, x.Title()})
			}
		}
		all = append(all, listed)
	}
	w.Header().Set("Content-Type", "application/json")
	s.answer(w, r, http.StatusOK, asJSON(all))
}

// started is what a figure starts from that stands on a page which has only its name.
func (s *Server) started(of catalog.Scenario) []byte {
	made := struct {
		Module  string        `json:"module"`
		Starter *starterOffer `json:"starter,omitempty"`
		Text    string        `json:"text"`
		First   *pages.First  `json:"first,omitempty"`
	}{Module: of.Module, Starter: s.offerStarter(of), Text: of.Text}
	if first, ok := s.first(catalog.FirstKey(catalog.InFrame, of.Name, "", "")); ok {
		made.First = &first
	}
	return asJSON(made)
}

// asJSON writes what has only strings in it.
func asJSON(v any) []byte {
	text, err := json.Marshal(v)
	if err != nil {
		panic("server: scenarios as JSON: " + err.Error())
	}
	return text
}
