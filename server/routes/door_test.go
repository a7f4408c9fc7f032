package routes

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
)

func TestACodeInAnyCaseAndSpacingLeadsToItsRoom(t *testing.T) {
	s := rich(t)
	for _, typed := range []string{"/room?code=khd+472m", "/room?code=+KHD472M+", "/room/khd472m", "/room/KHD%20472M"} {
		if r := s.ask(t, "GET", typed); r.StatusCode != http.StatusSeeOther || r.Header.Get("Location") != "/room/KHD472M" {
			t.Errorf("%s: got %d to %q", typed, r.StatusCode, r.Header.Get("Location"))
		}
	}
	if r := s.ask(t, "GET", "/room/khd472m/screen"); r.Header.Get("Location") != "/room/KHD472M/screen" {
		t.Errorf("a screen is led to %q", r.Header.Get("Location"))
	}
}

func TestWhatIsNoCodeIsSaidAtItsField(t *testing.T) {
	s := rich(t)
	has(t, s, "/room?code=%3Cb%3Ehello", `value="&lt;b&gt;hello"`, `aria-invalid="true"`, "“&lt;b&gt;hello” isn’t a valid join code.")
	if r := s.ask(t, "GET", "/room/hello"); r.Header.Get("Location") != "/room?code=hello" {
		t.Errorf("got %q", r.Header.Get("Location"))
	}
	has(t, s, "/room", `name="code"`, "7 letters and digits", ">Next<")
}

func TestARoomSaysHowPhonesComeToIt(t *testing.T) {
	s := rich(t)
	has(t, s, "/room/KHD472M",
		"Room KHD 472M", "Your nickname", `href="/room/KHD472M/screen"`, `<template id="invitation">`,
		"Join at <b>quorumlab.example/room</b> with code", "KHD 472M", "kilo hotel delta · four seven two mike",
		`<img src="/room/KHD472M/qr.svg"`, "QR code for https://quorumlab.example/room/KHD472M")
	if r := s.ask(t, "GET", "/room/KHD472M"); strings.Contains(r.body, `rel="canonical"`) {
		t.Error("a search engine is told of a room")
	}
	if r := s.ask(t, "GET", "/room/KHD472M/qr.svg"); r.StatusCode != http.StatusOK || r.Header.Get("Content-Type") != "image/svg+xml" || !strings.HasPrefix(r.body, "<svg") {
		t.Errorf("the picture: got %d, %s", r.StatusCode, r.Header.Get("Content-Type"))
	}
	if r := s.ask(t, "GET", "/room/nothing/qr.svg"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a picture of no code: got %d", r.StatusCode)
	}
}

func TestAScreenIsNotAskedForAName(t *testing.T) {
	r := rich(t).ask(t, "GET", "/room/KHD472M/screen")
	if !strings.Contains(r.body, "data-screen") || strings.Contains(r.body, "Your nickname") {
		t.Errorf("expected a page without a form:\n%s", r.body)
	}
}

func TestAServerThatOnlyThisMachineFindsSaysSo(t *testing.T) {
	s := start(t, func(s *Server) { s.URL = "" })
	has(t, s, "/room/KHD472M", "Other devices can’t reach this server.", "<code>--addr :8080</code>")
	has(t, s, "/teach", "Other devices can’t reach this server with its current settings.")
	has(t, s, "/setup", "Other devices can’t reach this server with its current settings.", "<code>--addr :8080</code>")
	if r := s.ask(t, "GET", "/room/KHD472M/qr.svg"); r.StatusCode != http.StatusNotFound {
		t.Errorf("a picture that leads nowhere: got %d", r.StatusCode)
	}
}

func TestAServerInANetworkSaysItsAddresses(t *testing.T) {
	s := start(t, func(s *Server) { s.URL = "" })
	s.ask(t, "GET", "/healthz") // from here on it knows where it listens
	s.listening.Store("[::]:8080")
	all := s.reachable(&http.Request{Host: "localhost:8080"})
	for _, a := range all {
		if !strings.HasPrefix(a, "http://") || !strings.HasSuffix(a, ":8080") || strings.Contains(a, "127.0.0.1") {
			t.Errorf("no phone gets to %s", a)
		}
	}
	// Whoever has come by a name can tell others that name.
	if named := s.reachable(&http.Request{Host: "teacher.local:8080"}); named[0] != "http://teacher.local:8080" || len(named) != len(all)+1 {
		t.Errorf("got %q, and %q for this machine itself", named, all)
	}
}

func TestWhereOnlyPhonesOfTheSameNetworkFindARoomItSaysSo(t *testing.T) {
	const near = "Phones must be on the same network."
	has(t, start(t, func(s *Server) { s.URL = "http://192.168.178.21:8080" }), "/room/KHD472M", "Join at <b>192.168.178.21:8080/room</b> with code", near)
	if r := rich(t).ask(t, "GET", "/room/KHD472M"); strings.Contains(r.body, near) {
		t.Error("a site with a name of its own is found from everywhere")
	}
}

func TestThePageForTeachersHasThePlanWithItsLessons(t *testing.T) {
	s := rich(t)
	has(t, s, "/teach", "Teach a class", `href="/teach/class"`, `href="/teach/elections"`, `href="/setup"`, "quorumlab.example/room")
	has(t, s, "/setup", "quorumlab serve", "<b>https://quorumlab.example</b>", "If a connection drops", "The server stores names")
	has(t, s, "/teach/class",
		"A 90-minute class", `data-start-class data-ready="{&#34;part&#34;:0,`, "0–8 min", `href="/play/lesson/what-breaks/how-many?at=418.413ms&amp;plan=class"`, "<li>Start class</li>",
		"20–45 min", `href="/lessons/elections">Elections</a>`, "Close poll and play the answer")
}

func TestARunOfThePlanBeginsAtItsMomentAndBringsThePlanAlong(t *testing.T) {
	s := rich(t)
	words := *s.words
	words.Teach.Stages = []pages.Stage{
		{Heading: "Who wins", Opens: "raft/election", At: "5ms", Until: "9ms"},
		{Heading: "Who has won", Ask: pages.Question{Text: "Who has won?", Options: []string{"n1", "n2"}}}, // goes on with that run
		{Heading: "Everyone tries", Opens: "raft/leader-crash", Goal: "leader n2"},
	}
	s.words = &words
	plan := `&#34;plan&#34;:[{&#34;name&#34;:&#34;Who wins&#34;,&#34;run&#34;:&#34;raft/election&#34;,&#34;at&#34;:&#34;5ms&#34;,&#34;until&#34;:&#34;9ms&#34;},` +
		`{&#34;name&#34;:&#34;Who has won&#34;,&#34;text&#34;:&#34;Who has won?&#34;,&#34;options&#34;:[&#34;n1&#34;,&#34;n2&#34;]},`
	has(t, s, "/play/raft/election?at=5ms", `at="5ms"`, `data-ready="{&#34;part&#34;:0,`+plan)
	has(t, s, "/play/raft/leader-crash", `data-ready="{&#34;part&#34;:2,`+plan)
	if body := s.ask(t, "GET", "/play/raft/leader-crash?at=soon").body; strings.Contains(body, "soon") {
		t.Errorf("expected no moment, got\n%s", body)
	}
}

func TestARoomsPageDoesNotTellHowAPlannedRunEnds(t *testing.T) {
	s := rich(t)
	words := *s.words
	words.Teach.Stages = []pages.Stage{{Heading: "The timers start", Opens: "raft/election"}}
	s.words = &words
	has(t, s, "/play/raft/election", "Somebody wins")
	has(t, s, "/play/raft/election?room=KHD472M", "<title>The timers start")
	if strings.Contains(s.ask(t, "GET", "/play/raft/election?room=KHD472M").body, "Somebody wins") {
		t.Error("the page has the scenario's description")
	}
}

func TestEveryPlannedPollHasItsAnswerAndAStepThatRevealsIt(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	s := rich(t)
	stages := slices.DeleteFunc(slices.Clone(s.words.Teach.Stages), func(x pages.Stage) bool { return x.Ask.Right == 0 })
	for _, l := range course.Lessons() {
		stages = append(stages, s.planOf(l)...)
	}
	polls := 0
	for _, x := range stages {
		if !slices.Contains(x.Presses, "Start poll") {
			continue
		}
		polls++
		reveals := slices.Contains(x.Presses, "Close poll and play the answer") || slices.Contains(x.Presses, "Reveal the answer")
		explained := len(x.Ask.Whys) == len(x.Ask.Options) || slices.Contains(x.View, pages.Curtain)
		if x.Ask.Right == 0 || x.Why == "" || !explained || !reveals {
			t.Errorf("%s: got %+v", x.Lesson, x)
		}
	}
	if polls < len(course.Lessons()) {
		t.Errorf("got %d polls for %d lessons", polls, len(course.Lessons()))
	}
}

func TestTheSiteLeadsToItsRooms(t *testing.T) {
	has(t, rich(t), "/", `href="/room"`, `href="/teach"`)
}

func TestThePlanOfALessonHasItsIncidentsBehindACurtain(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	l, _ := course.Lesson("traces-and-logs", lesson.English)
	incidents := 0
	for _, x := range rich(t).planOf(l) {
		if slices.Contains(x.View, pages.Curtain) {
			incidents++
			if x.To-x.From != incidentMinutes || x.Why == "" || x.Ask.Right == 0 {
				t.Errorf("got %+v", x)
			}
		}
	}
	if incidents != 5 {
		t.Errorf("expected five, got %d", incidents)
	}
}
