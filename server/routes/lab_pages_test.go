package routes

import (
	"html"
	"io/fs"
	"net/http"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script/declare"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/internal/pages"
)

func builtInLabs(t *testing.T) []*labs.Lab {
	t.Helper()
	found, err := labs.BuiltIn()
	if err != nil || len(found) == 0 {
		t.Fatalf("%d labs: %v", len(found), err)
	}
	return found
}

func TestTheLabsAreListedInOrderAndCanBeFound(t *testing.T) {
	s := start(t, nil)
	var listed, mapped []string
	for _, l := range builtInLabs(t) {
		listed = append(listed, `href="/labs/`+l.ID+`"`, html.EscapeString(l.Summary), `data-score="`+l.ID+`"`)
		mapped = append(mapped, "/labs/"+l.ID+"</loc>")
	}
	has(t, s, "/labs", append([]string{"/assets/labs-", `href="/labs/new"`, `href="/docs/python"`}, listed...)...)
	has(t, s, "/sitemap.xml", append([]string{"/labs</loc>", "/labs/new</loc>"}, mapped...)...)
	has(t, s, "/about", `href="/labs"`)
	has(t, s, "/find?q=at-most-once+rpc+lab", `href="/labs/at-most-once-rpc"`)
}

func TestALabsPageHasItsTaskCodeAndChecksButNoSolution(t *testing.T) {
	s := start(t, nil)
	for _, l := range builtInLabs(t) {
		page := s.ask(t, "GET", pages.LabPath(l.ID)).body
		parts := []string{"/assets/lab-", l.Task}
		for _, text := range []string{l.Starter, l.ChecksText, l.Checks.Module(), l.Checks.Text(l.Starter, l.Checks.Checks[0].Scenario)} {
			parts = append(parts, html.EscapeString(text))
		}
		for _, hint := range l.Hints {
			parts = append(parts, hint.HTML)
		}
		for _, part := range parts {
			if !strings.Contains(page, part) {
				t.Errorf("%s lacks %q", l.ID, part)
			}
		}
		if strings.Count(page, "<details>") != len(l.Hints) {
			t.Errorf("%s: expected %d folded hints", l.ID, len(l.Hints))
		}
		reference, err := os.ReadFile("../../lessons/labs/" + l.ID + "/" + labs.ReferenceFile)
		if err != nil || strings.Contains(html.UnescapeString(page), string(reference)) {
			t.Errorf("%s shows its solution, or has none: %v", l.ID, err)
		}
		if r := s.ask(t, "GET", pages.LabPath(l.ID)+"/"+labs.ReferenceFile); r.StatusCode != http.StatusNotFound {
			t.Errorf("%s: the solution's URL gives %d", l.ID, r.StatusCode)
		}
	}
}

func TestATeachersLabIsServedAndLinkedFromItsLesson(t *testing.T) {
	const checks = "test works 2 seeds 1 \"<i>Works</i>\"\ncluster script\n"
	files := fstest.MapFS{}
	for name, text := range map[string]string{
		"week-1/lab.md":     "---\ntitle: Ping\nsummary: Send a ping.\nlesson: what-leads\n---\nThe task.\n\n## Hint: timers\n\nSet one.\n",
		"week-1/starter.py": "class Node:\n    pass  # </code><script>\n",
		"week-1/checks.lab": checks,
		"broken/lab.md":     "# Broken\n",
		"broken/starter.py": "class Node:\n    pass\n",
		"broken/checks.lab": "test works\n",
	} {
		files[name] = &fstest.MapFile{Data: []byte(text)}
	}
	s := start(t, func(s *Server) {
		withLessons(t)(s)
		s.Shelf = shelf.New(files, shelf.Texts{Catalog: s.Catalog, Lessons: s.Lessons}, os.DirFS("../lesson/testdata/lessons"), all.Protocol)
	})
	has(t, s, "/labs", "From your teacher", `href="/labs/week-1"`, "Send a ping.", "2 points")
	has(t, s, "/labs/week-1", `href="/lessons/what-leads"`, "The task.", "<details><summary>Hint 1: timers", "&lt;/code&gt;&lt;script&gt;", "&lt;i&gt;Works")
	has(t, s, "/lessons/what-leads", "Implement it in Python", `href="/labs/week-1"`)
	if r := s.ask(t, "GET", "/labs/broken"); r.StatusCode != http.StatusNotFound || !strings.Contains(r.body, "broken/checks.lab:1") {
		t.Errorf("a lab with an error gives %d:\n%s", r.StatusCode, r.body)
	}
}

func TestALessonLinksToAnEditableProgram(t *testing.T) {
	s := start(t, nil)
	for id, file := range lessonExamples {
		if _, err := fs.Stat(lessons.Files, id+"/lesson.md"); err != nil {
			t.Error(err)
		}
		links := s.Server.labsAfter(id, false)
		has(t, s, links[len(links)-1].Path, `data-lab="new/`+file+`"`)
	}
	for _, file := range []string{"abd.py", "backup.py", "counter.py", "gossip.py", "raft.py", "twophase.py"} { // withdrawn, but their drafts are kept
		has(t, s, "/labs/new?example="+file, `data-lab="new/`+file+`"`)
	}
	has(t, s, "/labs/new", `data-lab="new"`)
	if r := s.ask(t, "GET", "/labs/new?example=none.py"); r.StatusCode != http.StatusNotFound {
		t.Errorf("an unknown example gives %d", r.StatusCode)
	}
}

func TestTheFreeEditorOffersEveryExample(t *testing.T) {
	has(t, start(t, nil), "/labs/new", "registry.py", "average.py", "lease.py", "mutex.py", "paxos.py", "saga.py", "snapshot.py", `id="lab-editor"`, "class Registry:", "====", "cluster script")
	for _, e := range labExamples() {
		if _, err := scenario.Parse(e.Text, declare.Lookup(nil)); err != nil {
			t.Errorf("%s: %v", e.File, err)
		}
	}
}
