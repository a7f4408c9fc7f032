package routes

import (
	"encoding/xml"
	"fmt"
	"net/http"
	"net/url"

	"quorumlab/server/lesson"
)

// robots serves robots.txt. It keeps crawlers out of rooms and assignments, whose URLs let people join, and out of search results.
// Rules match by prefix from the root of the host, so they include the base path.
func (s *Server) robots(w http.ResponseWriter, r *http.Request) {
	body := []byte("User-agent: *\n")
	for _, prefix := range []string{"/room", "/assignments/", "/builds/", "/find?"} {
		body = fmt.Appendf(body, "Disallow: %s%s\n", s.base, prefix)
	}
	body = fmt.Appendf(body, "\nSitemap: %s/sitemap.xml\n", s.origin(r))
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	s.answer(w, r, http.StatusOK, body)
}

// sitemap serves sitemap.xml, with the canonical URL of each page.
func (s *Server) sitemap(w http.ResponseWriter, r *http.Request) {
	type entry struct {
		Location string `xml:"loc"`
	}
	var set struct {
		XMLName xml.Name `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		URLs    []entry  `xml:"url"`
	}
	for _, path := range s.indexedPaths() {
		set.URLs = append(set.URLs, entry{s.origin(r) + (&url.URL{Path: path}).EscapedPath()})
	}
	body, err := xml.MarshalIndent(set, "", "  ")
	if err != nil {
		panic(err) // the value holds only strings
	}
	w.Header().Set("Content-Type", "application/xml; charset=utf-8")
	s.answer(w, r, http.StatusOK, fmt.Appendf(nil, "%s%s\n", xml.Header, body))
}

// indexedPaths lists the pages that search engines should index, including the lessons currently in the --lessons folder.
// It omits rooms, and the runs behind a lesson's figures, which are read in the lesson.
func (s *Server) indexedPaths() []string {
	paths := []string{"/", "/lessons", "/map", "/glossary", "/interview", "/play", "/design", "/roles", "/evidence", "/teach", "/setup", "/syllabus", "/embed", "/about"}
	now := s.now()
	if now.hasGeneralPlan() {
		paths = append(paths, "/teach/"+generalPlan)
	}
	for _, l := range now.path {
		paths = append(paths, "/lessons/"+l.ID, "/teach/"+l.ID)
		for _, language := range now.Lessons.Languages(l.ID) {
			if language != lesson.English {
				paths = append(paths, "/lessons/"+l.ID+"/"+language)
			}
		}
	}
	for _, p := range manualPages() {
		paths = append(paths, p.Path)
	}
	paths = append(paths, "/labs", "/labs/new")
	for _, l := range s.labs() {
		paths = append(paths, "/labs/"+l.ID)
	}
	for _, g := range now.Catalog.Games() {
		paths = append(paths, g.Path())
	}
	if s.Interview != nil {
		for _, q := range s.Interview.Questions() {
			paths = append(paths, "/interview/"+q.ID)
		}
	}
	for _, p := range now.Catalog.AndSystems(now.Catalog.Protocols()) {
		if !p.IsSystem() { // the reference of systems is a page of the manual
			paths = append(paths, "/protocols/"+p.Name)
		}
		paths = append(paths, "/play/"+p.Name)
		if p.Sandbox != nil {
			paths = append(paths, "/protocols/"+p.Name+"/scenarios")
		}
		if p.Evidence.Checked() {
			paths = append(paths, p.EvidencePath())
		}
		for _, scenario := range p.Scenarios {
			paths = append(paths, "/play/"+scenario.Name)
		}
	}
	return paths
}
