package routes

import (
	"maps"
	"net/http"
	"slices"
	"strings"

	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/manual"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
)

// Handler returns the handler of the site, for requests that are made in process.
func (s *Server) Handler() http.Handler { return s.site }

// StaticPaths lists the pages and files that a static copy of the site starts from, without the base path and unescaped. It omits
// the assets, the sitemap and the link previews.
func (s *Server) StaticPaths() []string {
	paths := append(s.indexedPaths(), "/find", "/protocols", "/interview/practice", "/room", "/element.js", "/scenarios/all.json")
	paths = slices.AppendSeq(paths, maps.Keys(manual.Aliases))
	now := s.now()
	for _, name := range runnable(now.Catalog) {
		paths = append(paths, "/play/"+name, "/embed/"+name, "/scenarios/"+name+".json", "/scenarios/"+name+".txt")
	}
	if _, ok := now.Catalog.Protocol(scenario.Scripted); ok {
		paths = append(paths, "/play/"+scenario.Scripted, "/protocols/"+scenario.Scripted) // redirects
	}
	if _, ok := now.Catalog.Game("raft"); ok {
		paths = append(paths, "/roles/raft") // a redirect
	}
	attach := func(id string, names []string) {
		for _, name := range names {
			paths = append(paths, "/lessons/"+id+"/files/"+name)
		}
	}
	var lessons []*lesson.Lesson
	if now.Lessons != nil {
		lessons = now.Lessons.All()
	}
	for _, l := range lessons {
		attach(l.ID, l.Attachments)
	}
	for _, l := range now.Labs {
		attach(l.ID, l.Attachments)
	}
	for _, e := range now.Exercises {
		attach(e.ID, e.Attachments)
	}
	slices.SortFunc(paths, strings.Compare)
	return slices.Compact(paths)
}

// runnable returns the name of every scenario that the catalog can find, including those that no list shows.
func runnable(c *catalog.Catalog) (names []string) {
	for _, s := range c.Scenarios() {
		names = append(names, s.Name)
	}
	for _, p := range c.AndSystems(c.Protocols()) {
		if sandbox, ok := p.SandboxScenario(); ok {
			names = append(names, sandbox.Name)
		}
		for _, recorded := range p.Evidence.Cases() {
			names = append(names, p.RecordedScenario(&recorded).Name)
		}
	}
	return names
}

// noRooms replaces the room pages of an exported site.
func (s *Server) noRooms(w http.ResponseWriter, r *http.Request) {
	words := s.words.Static
	frame := s.reader(r, words.NoRooms, words.NoRoomsAbout)
	frame.Canonical = ""
	s.page(w, r, http.StatusOK, pages.NoRooms{Frame: frame}.Page())
}

// sharedPreview returns the link preview for a page of an exported site. Drawing one for each of over a thousand scenarios would take
// minutes, so a scenario uses that of its lesson, of its protocol's sandbox, or of the home page.
func (s *Server) sharedPreview(page string) string {
	name, ok := strings.CutPrefix(page, "play/")
	if !ok {
		return page
	}
	now := s.now()
	protocol, rest, _ := strings.Cut(name, "/")
	if protocol == "lesson" {
		id, _, _ := strings.Cut(rest, "/")
		if _, ok := now.lesson(id, lesson.English); ok {
			return "lessons/" + id
		}
	}
	if p, ok := now.Catalog.Protocol(protocol); ok && p.Sandbox != nil {
		return "play/" + p.Name
	}
	return homePreview
}
