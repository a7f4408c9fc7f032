package routes

import (
	"cmp"
	"io/fs"
	"net/http"
	pathpkg "path"
	"slices"
	"sync"

	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/manual"
	"quorumlab/server/internal/pages"
	"quorumlab/server/internal/pages/manualpage"
	"quorumlab/server/rooms"
	"quorumlab/web/docs"
)

// manualPages returns the pages of the users' manual, the index first.
var manualPages = sync.OnceValue(func() []manual.Page {
	all, err := manual.Read(docs.Files)
	if err != nil {
		panic(err) // the files are embedded
	}
	return all
})

// routeManual adds the manual's pages, their aliases and their pictures.
func (s *Server) routeManual(mux rooms.Router) {
	for _, pattern := range []string{manual.Root, manual.Root + "/{name}"} {
		mux.Handle(pattern, s.reading(s.manualPage))
	}
	for alias := range manual.Aliases {
		mux.Handle(alias, s.reading(s.manualPage))
	}
	mux.Handle(manual.Root+"/{$}", s.reading(http.RedirectHandler(manual.Root, http.StatusMovedPermanently).ServeHTTP))
	mux.Handle(manual.Root+"/pictures/{name}", s.reading(s.manualPicture))
}

// manualPage serves a page of the manual, at its own path or at an alias.
func (s *Server) manualPage(w http.ResponseWriter, r *http.Request) {
	path := cmp.Or(manual.Aliases[r.URL.Path], r.URL.Path)
	at := slices.IndexFunc(manualPages(), func(p manual.Page) bool { return p.Path == path })
	if at < 0 {
		s.noManualPage(w, r)
		return
	}
	page := manualpage.Page{Document: manualPages()[at]}
	if p, ok := s.now().Catalog.Protocol(scenario.System); ok && r.URL.Path == manual.SystemsTab {
		if !p.IsSystem() { // a user's protocol has that name, and so this address
			r.SetPathValue("protocol", p.Name)
			s.reference(w, r)
			return
		}
		page.Systems = p
	}
	page.Frame = s.reader(r, page.Document.Top.Title, page.Document.Top.Summary)
	page.Styles = append(page.Styles, s.files.Manual)
	if s.URL != "" {
		page.Canonical = s.URL + path
	}
	s.page(w, r, http.StatusOK, page.HTML())
}

// noManualPage says that a page of the manual doesn't exist, above the list of those that do.
func (s *Server) noManualPage(w http.ResponseWriter, r *http.Request) {
	words := &s.words.Failure
	page := manualpage.Page{Frame: s.reader(r, words.NoPage, words.Instead), Document: manualPages()[0]}
	page.Document.Top.Title = pages.Put(words.NoPageAt, "path", r.URL.Path)
	page.Styles, page.Canonical = append(page.Styles, s.files.Manual), ""
	s.page(w, r, http.StatusNotFound, page.HTML())
}

func (s *Server) manualPicture(w http.ResponseWriter, r *http.Request) {
	picture, err := fs.ReadFile(docs.Files, "pictures/"+r.PathValue("name"))
	if err != nil {
		s.notFound(w, r)
		return
	}
	w.Header().Set("Content-Type", "image/png")
	s.answer(w, r, http.StatusOK, picture)
}

// manualNames has the names under which people search for a page of the manual, other than its title and the end of its path.
var manualNames = map[string]string{
	manual.Root:                "manual, documentation, user guide",
	manual.Root + "/changelog": "release notes, what's new, what changed",
	manual.Root + "/python":    "language reference",
}

// manualSearchPages describes each page of the manual, and each of its sections, to the finder.
func (s *Server) manualSearchPages() (found []catalog.Page) {
	label := s.words.Find.Manual
	for _, p := range manualPages() {
		name := pathpkg.Base(p.Path)
		found = append(found, catalog.Page{
			Path: p.Path, Name: p.Top.Title, OtherNames: name + " " + manualNames[p.Path], Asked: []string{p.Top.Title},
			Label: label, Says: p.Top.Summary, Text: p.Top.Text,
		})
		if p.Path == manual.Root { // its sections only list the pages
			continue
		}
		for _, section := range p.Sections {
			found = append(found, catalog.Page{
				Path: p.Path + "#" + section.ID, Name: section.Title, Asked: []string{p.Top.Title + " " + name + " " + section.Title},
				Label: label + " · " + p.Top.Title, Says: section.Summary, Text: section.Text,
			})
		}
	}
	return found
}
