package routes

import (
	"net/http"
	"slices"

	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
)

// labIndex serves the list of labs.
func (s *Server) labIndex(w http.ResponseWriter, r *http.Request) {
	words := s.words.Labs
	frame := s.withBundle(s.reader(r, words.Title, words.Description), "labs")
	s.page(w, r, http.StatusOK, pages.LabIndex{Frame: frame, Labs: s.labs()}.Page())
}

// lab serves one lab: its task, the editor, the figure and the checks.
func (s *Server) lab(w http.ResponseWriter, r *http.Request) {
	id, all, now := r.PathValue("id"), s.labs(), s.now()
	at := slices.IndexFunc(all, func(l *labs.Lab) bool { return l.ID == id })
	if at < 0 {
		s.missingLab(w, r, id)
		return
	}
	page := pages.Lab{Frame: s.labFrame(r, all[at].Title, all[at].Summary), Lab: all[at], InRoom: namesRoom(r)}
	page.Assignable = s.offerAssign(r, "lab/"+id)
	if at+1 < len(all) {
		page.Next = all[at+1]
	}
	if now.Lessons != nil {
		page.Lesson, _ = now.Lessons.Lesson(page.Lab.Lesson, lesson.English)
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// missingLab says that there is no such lab or, for a teacher's lab, which errors keep it from being served.
func (s *Server) missingLab(w http.ResponseWriter, r *http.Request, id string) {
	words := s.words.Labs
	problems := s.now().problemsOf(id)
	if len(problems) == 0 {
		s.missing(w, r, words.NotFound, pages.Put(words.NotFoundCalled, "name", id))
		return
	}
	s.hasErrors(w, r, words.HasErrors, words.HasErrorsText, problems)
}

// hasErrors lists the errors that keep a teacher's lab or design exercise from being served.
func (s *Server) hasErrors(w http.ResponseWriter, r *http.Request, heading, text string, problems lesson.Problems) {
	page := pages.Failure{Frame: s.reader(r, heading, heading), Heading: heading, Text: text}
	page.Canonical = ""
	page.Lines = s.problemLines(problems)
	s.page(w, r, http.StatusNotFound, page.Page())
}

// freeLab serves the editor without a task.
func (s *Server) freeLab(w http.ResponseWriter, r *http.Request) {
	words := s.words.Labs
	page := pages.FreeLab{Frame: s.labFrame(r, words.Free, words.FreeAbout), Examples: labExamples(), InRoom: namesRoom(r)}
	if file := r.URL.Query().Get("example"); file != "" {
		page.Asked = file
		if current, ok := formerExamples[file]; ok {
			file = current
		}
		if page.First = slices.IndexFunc(page.Examples, func(e pages.LabExample) bool { return e.File == file }); page.First < 0 {
			s.missing(w, r, words.NotFound, pages.Put(words.NotFoundCalled, "name", file))
			return
		}
	}
	s.page(w, r, http.StatusOK, page.Page())
}

// labFrame is the frame of a page with the editor.
func (s *Server) labFrame(r *http.Request, title, description string) pages.Frame {
	f := s.withStyles(s.figured(s.frame(r, title, description)), "labs")
	f.Scripts = append(f.Scripts, s.assetURL("lab.js"))
	return f
}

// labsAfter returns the labs that name a lesson as the one to read first, and the example program of its protocol.
func (s *Server) labsAfter(lesson string, custom bool) (links []pages.LabLink) {
	for _, l := range s.labs() {
		if l.Lesson == lesson && (l.Custom || !custom) {
			links = append(links, pages.LabLink{Path: pages.LabPath(l.ID), Title: l.Title, Summary: l.Summary})
		}
	}
	if file, ok := lessonExamples[lesson]; ok && !custom {
		words := s.words.Labs
		links = append(links, pages.LabLink{Path: "/labs/new?example=" + file, Title: pages.Put(words.Example, "file", file), Summary: words.ExampleAbout})
	}
	return links
}

// labSearchPages describes the lab pages to the finder.
func (s *Server) labSearchPages() []catalog.Page {
	words := s.words.Labs
	found := []catalog.Page{
		{Path: "/labs", Name: words.Title, Says: words.Description, Asked: []string{words.Asked}},
		{Path: "/labs/new", Name: words.Free, Says: words.FreeAbout, Asked: []string{words.FreeAsked}},
	}
	for _, l := range s.labs() {
		found = append(found, catalog.Page{Path: pages.LabPath(l.ID), Name: pages.Put(words.Named, "title", l.Title), Says: l.Summary})
	}
	return found
}
