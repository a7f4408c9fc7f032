package routes

import (
	"cmp"
	"slices"

	"quorumlab/server/assets"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
	"quorumlab/wasm/modules"
)

// starterFor returns the starter module that runs all of the scenarios, or "" if they need a full module.
func (s *Server) starterFor(scenarios ...catalog.Scenario) string {
	if s.Static {
		return "" // an exported page saves its full module for offline use, and would download both
	}
	for _, starter := range modules.Starters() {
		protocols := modules.StarterProtocols(starter)
		lacks := func(scenario catalog.Scenario) bool {
			return scenario.Module == assets.Own || !slices.Contains(protocols, scenario.Protocol)
		}
		if !slices.ContainsFunc(scenarios, lacks) {
			return starter
		}
	}
	return ""
}

// onStarter returns a scenario with its starter as its module, if it has one.
func (s *Server) onStarter(scenario catalog.Scenario) catalog.Scenario {
	scenario.Module = cmp.Or(s.starterFor(scenario), scenario.Module)
	return scenario
}

// figureModules returns the module of each figure of a lesson, by the figure's name. own is the module of the lesson's protocol.
// A starter replaces a full module only if it runs all of that module's figures, so that the page never downloads both.
func (s *Server) figureModules(now *content, l *lesson.Lesson, own string) map[string]string {
	others := now.modules(l, own)
	moduleOf := map[string]string{}
	runs := map[string][]catalog.Scenario{} // by full module
	for _, f := range l.Figures() {
		module, attributes := cmp.Or(others[f.Name.Source], own), f.Attributes(l.ID)
		moduleOf[f.Name.Source] = module
		for _, name := range []string{attributes["scenario"], attributes["against"]} {
			if scenario, ok := now.Catalog.Scenario(name); ok {
				runs[module] = append(runs[module], scenario)
			}
		}
	}
	for figure, module := range moduleOf {
		if scenarios := runs[module]; len(scenarios) > 0 {
			moduleOf[figure] = cmp.Or(s.starterFor(scenarios...), module)
		}
	}
	return moduleOf
}

// A starterOffer tells an embedded figure about its scenario's starter. Only the figure can see whether its page needs more.
type starterOffer struct {
	Module    string   `json:"module"`
	Protocols []string `json:"protocols"`
}

// offerStarter returns nil if the scenario has no starter.
func (s *Server) offerStarter(scenario catalog.Scenario) *starterOffer {
	starter := s.starterFor(scenario)
	if starter == "" {
		return nil
	}
	return &starterOffer{starter, modules.StarterProtocols(starter)}
}
