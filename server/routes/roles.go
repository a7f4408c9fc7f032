package routes

import (
	"net/http"
	"net/url"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
)

// games lists the protocols whose nodes people can play.
func (s *Server) games(w http.ResponseWriter, r *http.Request) {
	words := s.words.Roles
	page := pages.Games{Frame: s.reader(r, words.Title, words.Description), Games: s.now().Catalog.Games()}
	page.Styles = append(page.Styles, s.files.Lists, s.assetURL("roles.css"))
	s.page(w, r, http.StatusOK, page.Page())
}

// game serves a protocol's start screen. Its script runs the rounds.
func (s *Server) game(w http.ResponseWriter, r *http.Request) {
	words, name, c := s.words.Roles, r.PathValue("protocol"), s.now().Catalog
	g, ok := c.Game(name)
	if !ok {
		s.missing(w, r, words.NoGame, pages.Put(words.NoGameCalled, "name", name))
		return
	}
	if g.Protocol.Name != name {
		http.Redirect(w, r, (&url.URL{Path: g.Path(), RawQuery: r.URL.RawQuery}).String(), http.StatusFound)
		return
	}
	page := pages.Game{
		Frame:   s.frame(r, pages.Put(words.Named, "protocol", g.Title), words.Describe(g)),
		Game:    g,
		Games:   c.Games(),
		Lessons: s.relatedTo(g.Protocol).Lessons,
		Rooms:   s.Rooms != nil && !s.Static,
		InRoom:  namesRoom(r),
	}
	page.Frame = s.withBundle(page.Frame, "roles")
	page.Engine = s.engine(g.Protocol.Module)
	s.page(w, r, http.StatusOK, page.Page())
}

// gameSearchPage describes the games to the finder. They share one entry, so that a search for a protocol still finds its lessons first.
func (s *Server) gameSearchPage(c *catalog.Catalog) catalog.Page {
	words := s.words.Roles
	page := catalog.Page{Path: "/roles", Name: words.Title, Says: words.Description, Asked: []string{words.Asked}}
	for _, g := range c.Games() {
		page.Asked = append(page.Asked, pages.Put(words.AskedOf, "protocol", g.Title))
	}
	return page
}
