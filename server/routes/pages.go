package routes

import (
	"net/http"

	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/build/version"
	"quorumlab/server/internal/content/sitesearch"
	"quorumlab/server/internal/pages"
)

// hero returns the protocol whose sandbox is the example, if there is one.
func (s *Server) hero() (catalog.Protocol, bool) {
	p, ok := s.now().Catalog.Protocol(s.Hero)
	return p, ok && p.Sandbox != nil
}

func (s *Server) lessons(w http.ResponseWriter, r *http.Request) {
	way, _ := catalog.WayOf(r.URL.Query().Get("way"))
	s.page(w, r, http.StatusOK, pages.Lessons{
		Frame:     s.asked(s.reader(r, s.words.Lessons.Title, s.words.Lessons.Description)),
		Path:      s.now().path,
		Way:       way,
		Topic:     r.URL.Query().Get("topic"),
		Protocols: len(s.now().Catalog.Protocols()),
	}.Page())
}

// list is all that can be played.
func (s *Server) list(w http.ResponseWriter, r *http.Request) {
	systems, _ := s.now().Catalog.Protocol(scenario.System)
	s.page(w, r, http.StatusOK, pages.List{
		Systems:   systems,
		Frame:     s.asked(s.reader(r, s.words.Play.Title, s.words.Play.Description)),
		Featured:  s.featured.Name,
		Protocols: s.now().Catalog.Richest(),
		Lessons:   len(s.now().path),
		Topic:     r.URL.Query().Get("topic"),
	}.Page())
}

// chart is what stands on what. With ?as=text it is not drawn.
func (s *Server) chart(w http.ResponseWriter, r *http.Request) {
	page := pages.Map{
		Frame: s.asked(s.reader(r, s.words.Map.Title, s.words.Map.Description)),
		Map:   catalog.NewMap(s.now().path, s.now().Catalog),
		Text:  r.URL.Query().Get("as") == "text",
	}
	page.Styles = append(page.Styles, s.files.Map)
	if !page.Text {
		page.Scripts = append(page.Scripts, s.files.MapScript)
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// find answers a question.
func (s *Server) find(w http.ResponseWriter, r *http.Request) {
	page := pages.Find{
		Frame:    s.asked(s.reader(r, s.words.Find.Title, s.words.Find.Description)),
		Question: sitesearch.Trim(r.URL.Query().Get("q")),
	}
	if page.Question != "" {
		page.Answers = s.now().finder().Ask(page.Question)
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// catalogue is what can be played of one protocol.
func (s *Server) catalogue(w http.ResponseWriter, r *http.Request) {
	p, ok := s.protocol(w, r)
	if !ok {
		return
	}
	if scenario, ok := p.SandboxScenario(); ok {
		s.sandbox(w, r, p, scenario)
		return
	}
	s.scenarioList(w, r, p)
}

func (s *Server) scenarioList(w http.ResponseWriter, r *http.Request, p catalog.Protocol) {
	title := pages.Put(s.words.Play.OfProtocol, "protocol", p.Title)
	s.page(w, r, http.StatusOK, pages.Catalogue{
		Frame:    s.reader(r, title, p.About),
		Protocol: p,
		Figures:  s.now().Catalog.Figures(p.Name),
		Path:     s.now().path,
		Related:  s.relatedTo(p),
	}.Page())
}

// protocol finds the protocol that an address names, or answers that there is none.
func (s *Server) protocol(w http.ResponseWriter, r *http.Request) (catalog.Protocol, bool) {
	name := r.PathValue("protocol")
	p, ok := s.now().Catalog.Protocol(name)
	if ok && name == scenario.Scripted && p.Folder == "" { // programs have no scenarios or reference in common
		http.Redirect(w, r, "/labs/new", http.StatusFound)
		return p, false
	}
	if !ok {
		f := &s.words.Failure
		s.missing(w, r, f.NoProtocol, pages.Put(f.NoProtocolCalled, "name", name))
	}
	return p, ok
}

func (s *Server) play(w http.ResponseWriter, r *http.Request) {
	scenario, protocol, ok := s.scenario(w, r)
	if !ok {
		return
	}
	if sandbox, ok := protocol.SandboxScenario(); ok && scenario == sandbox { // embedded sandboxes link here
		s.sandbox(w, r, protocol, scenario)
		return
	}
	if _, hasSandbox := protocol.SandboxScenario(); namesRoom(r) && !hasSandbox { // otherwise plans use the sandbox
		scenario = s.withoutSpoilers(scenario)
	}
	title, against := scenario.Heading()+" · "+protocol.Title, r.URL.Query().Get("against")
	if against != "" {
		beside, ok := s.beside(against)
		if !ok {
			f := &s.words.Failure
			s.missing(w, r, f.NoScenario, pages.Put(f.NoScenarioCalled, "name", against))
			return
		}
		title += " vs. " + beside
	}
	frame := s.previewed(r, s.figured(s.frame(r, title, s.describe(scenario, protocol))), "play/"+scenario.Name)
	at, of := momentAsked(r), r.URL.Query().Get("plan")
	if !namesRoom(r) && against == "" { // a room runs the full module, and a comparison lists its protocols
		scenario = s.onStarter(scenario)
	}
	frame.Preloads, frame.Engine = s.files.WholeNeeds, s.engine(scenario.Module)
	speed, begins := playedAtOnce(r)
	if begins {
		frame.Scripts = append([]string{s.files.Begin}, frame.Scripts...) // so that it is there before the run is
	}
	page := pages.Play{
		Frame:    frame,
		Scenario: scenario,
		Protocol: protocol,
		At:       at,
		Ready:    s.classPlanJSON(scenario.Name, at, of),
		Hidden:   of != "" && s.hidesActions(scenario.Name, at, of),
		Against:  against,
		Begins:   begins,
		Speed:    speed,
		Lines:    s.lines(r, scenario, protocol, ""),
		Related:  s.relatedTo(protocol),
		InRoom:   namesRoom(r),
	}
	if page.ShowsRealRuns() {
		page.Frame = s.withStyles(frame, "evidence")
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// beside is what a page calls the run at the side: a scenario, or the same text in another protocol.
func (s *Server) beside(against string) (title string, ok bool) {
	if p, ok := s.now().Catalog.Protocol(against); ok {
		return p.Title, true
	}
	other, ok := s.now().Catalog.Scenario(against)
	p, _ := s.now().Catalog.Protocol(other.Protocol)
	return other.Heading() + " · " + p.Title, ok
}

// scenario finds the scenario that an address names, and its protocol, or answers that there is none.
func (s *Server) scenario(w http.ResponseWriter, r *http.Request) (catalog.Scenario, catalog.Protocol, bool) {
	name := r.PathValue("scenario")
	scenario, ok := s.now().Catalog.Scenario(name)
	if !ok {
		f := &s.words.Failure
		s.missing(w, r, f.NoScenario, pages.Put(f.NoScenarioCalled, "name", name))
		return scenario, catalog.Protocol{}, false
	}
	protocol, _ := s.now().Catalog.Protocol(scenario.Protocol)
	return scenario, protocol, true
}

// describe is a scenario in a sentence or two, for search engines and previews of links.
func (s *Server) describe(of catalog.Scenario, p catalog.Protocol) string {
	if text := of.About(); text != "" {
		return text
	}
	return pages.Put(s.words.Play.LiveRun, "protocol", p.Title, "scenario", of.Title())
}

func (s *Server) reference(w http.ResponseWriter, r *http.Request) {
	p, ok := s.protocol(w, r)
	if !ok {
		return
	}
	words := &s.words.Reference
	s.page(w, r, http.StatusOK, pages.Reference{
		Frame:    s.reader(r, pages.Put(words.Title, "protocol", p.Title), pages.Put(words.Description, "protocol", p.Title)),
		Protocol: p,
		Related:  s.relatedTo(p),
	}.Page())
}

func (s *Server) about(w http.ResponseWriter, r *http.Request) {
	about := pages.About{
		Frame:      s.reader(r, s.words.About.Title, s.words.About.Description),
		Build:      s.Assets.Build(),
		Components: s.components,
	}
	if version.Current() != version.Unknown {
		about.Version = version.Current()
	}
	s.page(w, r, http.StatusOK, about.Page())
}
