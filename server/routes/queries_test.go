package routes

import (
	"encoding/json"
	"html"
	"net/url"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/internal/content/sitesearch"
	"quorumlab/server/lesson"
)

func TestAnExportsSearchMatchesTheServersWithATeachersLesson(t *testing.T) {
	const name = `Zebras <img src="/x"> & "friends"`
	files := fstest.MapFS{}
	for _, file := range []string{"lesson.md", "crash.txt", "cut.txt"} {
		text := strings.Replace(string(readFile(t, "../internal/content/shelf/first/"+file)), "name: Surviving a crash", "name: "+name, 1)
		files["mine/"+file] = &fstest.MapFile{Data: []byte(text)}
	}
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := start(t, func(s *Server) {
		s.Lessons = course
		s.Shelf = shelf.New(files, shelf.Texts{Catalog: s.Catalog, Lessons: s.Lessons}, lessons.Files, all.Protocol)
	})
	if problems := s.Server.now().Problems; len(problems) > 0 {
		t.Fatal(problems)
	}
	entries, err := s.Server.StaticSearch(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var bundle sitesearch.Bundle
	if err := json.Unmarshal(entries, &bundle); err != nil {
		t.Fatal(err)
	}
	search := bundle.Searcher()
	if got := search("zebra"); !strings.Contains(got, `<a href="/lessons/mine"><b>`+html.EscapeString(name)+"</b>") {
		t.Errorf("expected the teacher's lesson, with its name as text, in %s", got)
	}
	for _, query := range []string{"zebra", "zebars", "what if the leader is cut off", "raft", "quorum vs 2PC", "bitcoin", "leader pizza", "<b>", "labs", "nginx", "backup", strings.Repeat("é ", 99) + "raft"} {
		want := `<div id="answers" class="ql-answers">` + search(query) + "</div>"
		if page := s.ask(t, "GET", "/find?q="+url.QueryEscape(query)).body; !strings.Contains(page, want) {
			t.Errorf("%q: expected %s\nin %s", query, want, page)
		}
	}
}
