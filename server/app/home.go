package app

import (
	"net/http"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages/home"
)

func (s *Server) home(w http.ResponseWriter, r *http.Request) {
	run, styles, ok := s.story()
	if !ok {
		s.galleryHome(w, r)
		return
	}
	page := home.Page{
		Frame:     s.figured(s.reader(r, "", s.words.Home.Description)),
		Run:       run,
		Lessons:   s.now().path,
		Protocols: s.now().Catalog.Richest(),
	}
	page.Styles = append(page.Styles, styles)
	page.Preloads = s.Assets.Needs("quorum-lab.js", "home-story.js", "stage-view.js", "diagram.js")
	page.Engine = s.engine(run.Module)
	s.page(w, r, http.StatusOK, page.HTML())
}

// story returns the scenario and the style sheet's URL of the home page's story, if the site tells it.
func (s *Server) story() (run catalog.Scenario, styles string, ok bool) {
	run, ok = s.now().Catalog.Scenario(home.Scenario)
	if !ok || !s.Story {
		return run, "", false
	}
	styles, err := s.Assets.URL("home.css") // assets from an earlier build lack it
	return s.onStarter(run), styles, err == nil
}
