package routes

import (
	"net/http"
	"os"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
)

// withLessons gives a server the sample lessons.
func withLessons(t *testing.T) func(*Server) {
	t.Helper()
	course, err := lesson.Load(os.DirFS("../lesson/testdata/lessons"))
	if err == nil {
		err = course.Tell(all.Protocol)
	}
	if err != nil {
		t.Fatal(err)
	}
	return func(s *Server) { s.Lessons = course }
}

func TestALessonEndsWithWhatOneKnowsAndWhatComesNextBeforeItsNotes(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s, all := start(t, func(s *Server) { s.Lessons = course }), course.Lessons()
	for i, l := range all {
		next := "That was the last lesson"
		if i+1 < len(all) {
			next = "Next: " + all[i+1].Name() + ", " + strconv.Itoa(all[i+1].Head.Minutes) + " min"
		}
		body, at := s.ask(t, "GET", "/lessons/"+l.ID).body, 0
		for _, want := range []string{"data-question=", "Summary</h2>", l.Known()[0].HTML, l.Head.Kills.HTML, next, "Limits of the model</h2>", l.Head.Sources[0].HTML, "Saved progress"} {
			i := strings.Index(body[at:], want)
			if i < 0 {
				t.Fatalf("%s: expected %q next in\n%s", l.ID, want, body[at:])
			}
			at += i
		}
	}
}

func TestAChallengeSaysInWordsWhatIsAllowedAndKeepsTheScenariosWordsBehindAPress(t *testing.T) {
	s := start(t, withLessons(t))
	body := strings.Join(strings.Fields(s.ask(t, "GET", "/lessons/what-leads").body), " ")
	for _, want := range []string{
		`Allowed: <span class="ql-chip" data-verb="crash"><b>Crash a server</b> once</span>`,
		`<summary>Rules</summary> <ul><li>Leaders: exactly 0</li></ul>`,
		`<p>You have 1 s of simulated time.</p>`,
		`<summary>Rules as text</summary><pre class="ql-code" tabindex="0">goal leaders = 0 budget crash=1`,
	} {
		if !strings.Contains(body, want) {
			t.Errorf("expected %s in\n%s", want, body)
		}
	}
}

func TestALessonCanBeReadWithoutAScript(t *testing.T) {
	s := start(t, withLessons(t))
	r := s.ask(t, "GET", "/lessons/what-leads")
	if r.StatusCode != http.StatusOK {
		t.Fatalf("got %d", r.StatusCode)
	}
	for what, want := range map[string]string{
		"its title":             "<h1>A term has at most one leader</h1>",
		"its place":             "Lesson 1 of 2 · Consensus · 5 min",
		"a figure's idea":       "Two leaders, one majority",
		"what a figure shows":   "c1 waits for an answer.</p>",
		"a figure's scenario":   "partition n1 c1 | n2 n3 n4 n5 c2\n",
		"what a figure says":    "n4 becomes leader of term 2 with 3 of 5 votes (n3, n4, n5).",
		"what is asked":         "Two seconds later, how many servers call themselves leader?",
		"an option":             "One, the new one",
		"that one may not know": "I don’t know",
		"an answer":             "A leader that hears nobody goes on.",
		"the explanation":       "A term has one leader, since two majorities share a voter.",
		"a note":                "is the shortest time that a follower waits",
		"a question":            "Question 1 of 1",
		"what is left out":      "Disks that lie.",
		"a source":              "Raft paper §5.2",
		"the next lesson":       `rel="next" href="/lessons/after"`,
	} {
		if !strings.Contains(r.body, want) {
			t.Errorf("the page has not %s: %s", what, want)
		}
	}
	if strings.Contains(r.body, `rel="prev"`) {
		t.Error("the first lesson has one before it")
	}
}

func TestALessonTellsItsScriptWhatItNeeds(t *testing.T) {
	s := start(t, withLessons(t))
	body := s.ask(t, "GET", "/lessons/what-leads").body
	for _, want := range []string{
		`<article class="ql-lesson" data-lesson="what-leads"`,
		`<link rel="stylesheet" href="/assets/lesson-IIIIIIII.css">`,
		`<script type="module" src="/assets/lesson-JJJJJJJJ.js">`,
		`id="fig-two-leaders"`,
		`at="118.413ms" controls="lesson" data-asks module="" more="/play/lesson/what-leads/two-leaders" scenario="lesson/what-leads/two-leaders" speed="1/20" stop="2186.745ms" tools="crash heal" view="cluster spacetime narration"`,
		`<button type="button" class="ql-b" data-act="heal` + "\n" + `crash c1">`,
		`data-bind="client=2 seed={1}" data-unit="" min="1" max="9" step="1" value="1"`,
		`data-predict="1" data-figure="two-leaders" data-from="118.413ms" data-until="2118.413ms"`,
		`name="predict-1" value="C" data-right>`,
		`<div data-why="C" data-see="278.465ms#1">`,
		`name="saw-1" value="A" data-right>`,
		`<details class="ql-explain" data-explains>`,
		`data-moment="257.092ms" data-figure="two-leaders"`,
	} {
		if !strings.Contains(body, want) {
			t.Errorf("expected %s in\n%s", want, body)
		}
	}
}

func TestEachPlaceThatALessonLeadsToIsThereOnce(t *testing.T) {
	s := start(t, withLessons(t))
	for _, path := range []string{"/lessons/what-leads", "/lessons/after"} {
		body := s.ask(t, "GET", path).body
		ids := map[string]int{}
		for _, m := range regexp.MustCompile(`\sid="([^"]*)"`).FindAllStringSubmatch(body, -1) {
			ids[m[1]]++
		}
		for id, n := range ids {
			if n != 1 {
				t.Errorf("%s: %d elements are called %s", path, n, id)
			}
		}
		for _, m := range regexp.MustCompile(`(?:href="#|aria-labelledby="|aria-describedby=")([^"]*)"`).FindAllStringSubmatch(body, -1) {
			if ids[m[1]] == 0 {
				t.Errorf("%s: nothing is called %s", path, m[1])
			}
		}
		if found := regexp.MustCompile(`(?i)<style|\sstyle=|\son[a-z]+=|javascript:`).FindString(body); found != "" {
			t.Errorf("%s has %q, which its own policy forbids", path, found)
		}
	}
}

func TestALaterLessonLeadsBackToWhatItNeeds(t *testing.T) {
	s := start(t, withLessons(t))
	body := s.ask(t, "GET", "/lessons/after").body
	for _, want := range []string{`Prerequisites: <a href="/lessons/what-leads">What leads</a>`, `rel="prev" href="/lessons/what-leads"`, `from <a href="/lessons/what-leads">`} {
		if !strings.Contains(strings.Join(strings.Fields(body), " "), want) {
			t.Errorf("expected %s in\n%s", want, body)
		}
	}
}

func TestALessonThatIsNotThereIsSaidNotToBe(t *testing.T) {
	s := start(t, withLessons(t))
	for _, path := range []string{"/lessons/no-such", "/lessons/what-leads/xx", "/lessons/what-leads/en", "/lessons/no-such/de"} {
		r := s.ask(t, "GET", path)
		if r.StatusCode != http.StatusNotFound || !strings.Contains(r.body, "There is no lesson called") {
			t.Errorf("%s: got %d\n%s", path, r.StatusCode, r.body)
		}
	}
	none := start(t, nil)
	if r := none.ask(t, "GET", "/lessons/what-leads"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a site without lessons: got %d", r.StatusCode)
	}
}

func TestAFigureHasTheModuleOfItsOwnProtocol(t *testing.T) {
	t.Parallel()
	known, err := catalog.New([]catalog.Protocol{{Name: "replication", Module: "copies"}, {Name: "raft", Module: "raft"}, {Name: "mutex", Module: "core"}}, []catalog.Scenario{
		{Name: "lesson/cap/one-leader", Protocol: "replication"}, {Name: "lesson/cap/majority", Protocol: "raft"}, {Name: "lesson/cap/turns", Protocol: "mutex"},
	})
	if err != nil {
		t.Fatal(err)
	}
	s := &Server{Config: Config{Catalog: known}}
	l := &lesson.Lesson{ID: "cap"}
	for _, name := range []string{"one-leader", "majority", "turns"} {
		l.Blocks = append(l.Blocks, &lesson.Figure{Name: lesson.Text{Source: name}})
	}
	if got := s.now().modules(l, "copies"); got["one-leader"] != "copies" || got["majority"] != "raft" || got["turns"] != "core" {
		t.Errorf("got %v", got)
	}
	if got := s.now().modules(l, "raft")["turns"]; got != "" {
		t.Errorf("beside Raft another module is fetched, %q", got)
	}
}

func TestALessonLeadsToTheNextOfItsTrack(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := start(t, func(s *Server) { s.Lessons, s.path = course, pathOf(course) })
	has(t, s, "/lessons/what-breaks", "lesson 1 of 11.", `<ql-track way="basics" hidden><a class="ql-next" href="/lessons/retries">`)
}
