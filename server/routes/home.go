package routes

import (
	"net/http"

	"quorumlab/server/internal/pages/home"
)

func (s *Server) home(w http.ResponseWriter, r *http.Request) {
	run, _ := s.now().Catalog.Scenario(home.Scenario)
	run = s.onStarter(run)
	page := home.Page{
		Frame:     s.figured(s.reader(r, "", s.words.Home.Description)),
		Run:       run,
		Lessons:   s.now().path,
		Protocols: s.now().Catalog.Richest(),
	}
	page.Frame = s.withStyles(page.Frame, "home")
	page.Preloads = s.Assets.Needs("quorum-lab.js", "home-story.js", "stage-view.js", "diagram.js")
	page.Engine = s.engine(run.Module)
	s.page(w, r, http.StatusOK, page.HTML())
}
