package routes

import (
	"encoding/json"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"quorumlab/server/catalog"
	"quorumlab/server/catalog/reference"
)

// richer is the sample catalog with what lists and references show.
func richer(t *testing.T) *catalog.Catalog {
	t.Helper()
	c, err := catalog.New([]catalog.Protocol{{
		Name: "raft", Title: "Raft", About: "Servers keep one log.", Module: "raft", Folder: "protocols/raft",
		Scenarios: []catalog.Scenario{
			{Name: "raft/leader-crash", Text: sampleText},
			{Name: "raft/election", Text: "# Somebody wins.\ncluster raft\n", Beside: "raft/leader-crash"},
			{Name: "raft/forgets", Text: "# It forgets.\ncluster raft forget=true\n", Mistake: "forget"},
			{Name: "raft/forget-shortest", Text: "# Title: Shortest counterexample for forget\n# The injected bug: forgets everything. The model checker finds this run with:\n# quorumlab check raft --variant forget\n# n2 votes twice.\ncluster raft forget=true\n", Mistake: "forget"},
		},
		Groups: []catalog.Group{{Title: "Elections", Names: []string{"raft/election", "raft/leader-crash"}}},
		Reference: reference.Protocol{
			Epoch: "term", Assumes: "links may lose",
			Roles: []reference.Role{
				{Name: "server", First: "n1", Nodes: "n1, n2 …", Min: 1, Default: 3, Max: 9, Help: "keeps the log", Commands: []reference.Form{{
					Name: "propose", Line: "propose [value=…]", Fields: []reference.Field{{Name: "value", Type: "string", Max: "64", Help: "what to keep"}},
				}}},
				{Name: "client", First: "c1", Nodes: "c1", Min: 1, Default: 1, Max: 1, Help: "asks", Outside: true, OneAtATime: true},
			},
			Statuses: []reference.Mark{{Name: "leads", Label: "leader", Drawn: "double", Means: "is in charge"}},
			Messages: []reference.Mark{{Name: "MsgHeartbeat", Drawn: "beat", Means: "the leader is there"}},
			Params: []reference.Field{{Name: "tick", Type: "duration", Default: "10ms", Min: "1ms", Max: "1s", Help: "length of a tick",
				Aliases: []string{"tickTime", "period"}, Units: []string{"ms", ""}}},
			Mistakes: []reference.Field{{Name: "forget", Type: "bool", Default: "false", Mistake: "forgets everything"}},
			World:    []reference.Field{{Name: "order", Type: "string", Help: "whether links keep their order", OneOf: []string{"fifo", "any"}}},
			Always:   []reference.Rule{{Name: "election safety", Title: "One leader in a term"}},
			Goals:    []reference.Form{{Name: "leader", Line: "leader [node]", Help: "whether somebody leads", Label: "a leader is elected", Aliases: []string{"elected"}}},
			Measures: []reference.Form{{Name: "leaders", Line: "leaders", Help: "how many lead"}},
			Shared:   []reference.Form{{Name: "events", Line: "events", Help: "events so far"}},
			Panels:   []reference.Panel{{Name: "logs", Label: "replicated logs", Kind: "log", Legend: "filled: committed"}},
			Doc:      "<p>Package raft is a sample.</p>",
		},
	}}, []catalog.Scenario{
		{Name: "lesson/time/order", Protocol: "raft", Text: "cluster raft\n"},
		{Name: "lesson/elections/two-leaders", Protocol: "raft", Text: "# Two lead.\ncluster raft\n"},
	})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// path is two parts of three lessons.
func path() []catalog.Lesson {
	return []catalog.Lesson{
		{ID: "what-breaks", Name: "What breaks", Title: "A slow machine and a dead one look the same", Part: "Fundamentals", Minutes: 10},
		{ID: "elections", Name: "Elections", Title: "Two majorities share a voter", Part: "Consensus", Minutes: 12, Needs: []string{"what-breaks"}},
		{ID: "replicated-log", Name: "Replicated log", Title: "The majority goes on", Part: "Consensus", Minutes: 14, Needs: []string{"what-breaks", "elections"}},
	}
}

func rich(t *testing.T) *started {
	t.Helper()
	return start(t, func(s *Server) { s.Catalog, s.path = richer(t), path() })
}

// has fails the test for each part that a page lacks; parts come in the page's order.
func has(t *testing.T, s *started, path string, parts ...string) {
	t.Helper()
	r := s.ask(t, "GET", path)
	if r.StatusCode != http.StatusOK {
		t.Fatalf("%s: got %d", path, r.StatusCode)
	}
	rest := regexp.MustCompile(`\s+`).ReplaceAllString(r.body, " ")
	for _, part := range parts {
		_, after, ok := strings.Cut(rest, part)
		if !ok {
			t.Fatalf("%s: expected %q, after what comes before it, in\n%s", path, part, rest)
		}
		rest = after
	}
}

func TestTheLessonsStandByTopicWithWhatComesNext(t *testing.T) {
	has(t, rich(t), "/lessons",
		"3 interactive lessons", `action="/find"`,
		"A slow machine and a dead one look the same", `href="/lessons/what-breaks"`, "10 min", // one of those that may come next
		`href="/lessons?way=on-call">On call`,
		`id="part-1"`, "Fundamentals", `<ql-progress lesson="what-breaks"`, `href="/lessons/what-breaks">What breaks</a>`, "A slow machine",
		`id="part-2"`, "Consensus", `<ql-finished lessons="elections replicated-log"`, "2 lessons", `lesson="elections"`, `lesson="replicated-log"`,
		`href="/play"`, "1 system", `href="/map"`)
	if body := rich(t).ask(t, "GET", "/lessons").body; strings.Count(body, "<section") != 2 {
		t.Errorf("expected a section a topic in\n%s", body)
	}
}

func TestAWayInHasItsOwnLessonsInItsOwnOrder(t *testing.T) {
	s := rich(t)
	has(t, s, "/lessons?way=on-call", `href="/lessons" aria-current="true">On call</a>`, "Total time: 36 min.", `id="way"`, ">What breaks</a>", ">Elections</a>", ">Replicated log</a>")
	has(t, s, "/lessons?way=basics", `chosen="basics"`, "With the challenges and exercises:", "6 min")
	has(t, s, "/lessons?way=term", "Total time: 36 min.", `href="/teach/class"`, "Week 1: Fundamentals", "Week 2: Consensus")
	if unknown := s.ask(t, "GET", "/lessons?way=%3Cb%3E"); unknown.body != s.ask(t, "GET", "/lessons").body {
		t.Errorf("a way that isn't there is not all lessons:\n%s", unknown.body)
	}
}

func TestAQuestionIsAnsweredWithoutAScript(t *testing.T) {
	s := rich(t)
	has(t, s, "/find?q=Who+leads+after+an+elecion%3F", `value="Who leads after an elecion?"`, "Searched for “election” instead of “elecion”.", `href="/lessons/elections"`, "Two majorities share a voter")
	has(t, s, "/find?q=%3Cscript%3E", `value="&lt;script&gt;"`, `href="/docs/`)
	has(t, s, "/find?q=%3Czqxj%3E", `value="&lt;zqxj&gt;"`, "No results.", `href="/lessons"`, `href="/play"`)
	has(t, s, "/find", "Enter a term")
}

func TestALessonPathThatIsEmptySaysSo(t *testing.T) {
	has(t, start(t, nil), "/lessons", "There are no lessons yet.")
}

func TestTheHomePageHasAFigureCardsAndWaysOn(t *testing.T) {
	has(t, rich(t), "/", `action="/find"`, "<h1", `<quorum-lab `, `href="/lessons/what-breaks"`, "All 3 lessons", `href="/teach"`, `href="/embed"`,
		`id="playgrounds"`, `href="/play"`, `href="/play/raft">Raft</a>`)
}

func TestAFigureHasItsFirstFrameInThePage(t *testing.T) {
	for _, path := range []string{"/embed", "/play/raft/leader-crash", "/embed/raft/leader-crash"} {
		has(t, rich(t), path, `<ql-first slot="first" class="lab figure alive first" role="group" aria-label="raft"><svg class="ql-fig"></svg>`, `<p class="ql-say">n1 leads.</p>`, "<li>n1, leader</li>")
	}
}

func TestAPageAsksAtOnceForWhatItsFirstPaintAndItsScriptNeed(t *testing.T) {
	for _, path := range []string{"/", "/play/raft/leader-crash", "/embed/raft/leader-crash"} {
		has(t, rich(t), path, `<link rel="preload" as="font" type="font/woff2" href="/assets/serif-MMMMMMMM.woff2" crossorigin`, `<link rel="modulepreload" href="/assets/chunk-OOOOOOOO.js"`)
		if r := rich(t).ask(t, "GET", path); strings.Contains(r.body, "italic") {
			t.Errorf("%s asks for an italic that it may not have", path)
		}
	}
}

func TestOnlyAServedPagePreloadsItsModule(t *testing.T) {
	c, err := catalog.New([]catalog.Protocol{{Name: "mutex", Title: "Mutual exclusion", Module: "core",
		Scenarios: []catalog.Scenario{{Name: "mutex/two", Text: "cluster mutex nodes=2\n"}}}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, static := range []bool{false, true} {
		s := start(t, func(s *Server) { s.Catalog, s.Static = c, static })
		body := s.ask(t, "GET", "/embed/mutex/two").body
		if got := strings.Contains(body, `as="fetch" href="/assets/core-FFFFFFFF.wasm"`); got == static {
			t.Errorf("static is %v, and preloaded is %v:\n%s", static, got, body)
		}
	}
}

func TestACatalogueHasItsGroupsInOrderAndWhatGoesWrongApart(t *testing.T) {
	has(t, rich(t), "/play/raft",
		`href="/protocols/raft"`, "Servers keep one log.", "Start with “Election”",
		"Elections", `href="/play/raft/election">Election</a>`, `>raft/election</code>`, "Somebody wins.",
		`href="/play/raft/election?against=raft/leader-crash">Compare with “leader crash”</a>`, `href="/play/raft/leader-crash">Leader crash</a>`, `>raft/leader-crash</code>`,
		"Injectable bugs", "<code>forget</code> Forgets everything.", `href="/play/raft/forgets"`, "It forgets.",
		`href="/play/raft/forget-shortest">Shortest counterexample</a>`, "<p>n2 votes twice.</p>", "<code>quorumlab check raft --variant forget</code>",
		"From the lessons", `href="/play/lesson/elections/two-leaders"`, `href="/lessons/elections">Elections</a>`, "Two lead.", `href="/play/lesson/time/order"`)
	if body := rich(t).ask(t, "GET", "/play/raft").body; strings.Contains(body, `"/lessons/time"`) {
		t.Errorf("a lesson that is not on the path is led to in\n%s", body)
	}
}

func TestPagesUseAScenariosTitleAndDescription(t *testing.T) {
	c, err := catalog.New([]catalog.Protocol{{Name: "raft", Title: "Raft", Scenarios: []catalog.Scenario{
		{Name: "raft/leader-crash", Text: "# Title: n1 crashes while leading\n" + sampleText},
		{Name: "raft/election", Text: "cluster raft\n", Beside: "raft/leader-crash"},
	}}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := start(t, func(s *Server) { s.Catalog = c })
	has(t, s, "/play/raft", "Compare with “n1 crashes while leading”", ">n1 crashes while leading</a>", ">raft/leader-crash</code>")
	has(t, s, "/play/raft/leader-crash", "<title>n1 crashes while leading · Raft · Quorumlab</title>")
	has(t, s, "/play/raft/leader-crash?against=raft/election", "<title>n1 crashes while leading · Raft vs. Election · Raft · Quorumlab</title>")
	has(t, rich(t), "/play/raft/forget-shortest", `content="The injected bug: forgets everything.`, `--variant forget. n2 votes twice."`)
}

func TestAReferenceHasAllThatIsDeclared(t *testing.T) {
	has(t, rich(t), "/protocols/raft",
		"Servers keep one log.", "Links may lose.",
		"server", "n1, n2 …", "Keeps the log.", "1 to 9, default 3", "client", "exactly 1; outside the cluster; one operation at a time",
		`Color shows the term`, `<g class="n double">`, `leader <code class="ql-id">leads</code>`, "is in charge", "<small>leader</small>",
		`<g class="m">`, "MsgHeartbeat", "the leader is there", "<small>heartbeat</small>",
		"command n1 propose [value=…]", "What to keep.", "string, up to 64",
		"tick", "Length of a tick.", "duration, 1ms to 1s; default 10ms; alias tickTime (in ms); alias period",
		"<code>forget</code>", "Forgets everything.", `href="/play/raft/forgets">Watch it fail</a>`,
		"election safety", "One leader in a term",
		"leader [node]", "a leader is elected", "Whether somebody leads.", "alias elected", "leaders", "How many lead.", "Common to all protocols", "Events so far.",
		`replicated logs <code class="ql-id">logs</code>`, "<small>log</small>", "filled: committed", "fifo, any",
		"protocols/raft", "<p>Package raft is a sample.</p>")
}

func TestTheSectionsThatAReferenceNamesAreThere(t *testing.T) {
	s := rich(t)
	body := s.ask(t, "GET", "/protocols/raft").body
	links := regexp.MustCompile(`href="#([a-z]+)"`).FindAllStringSubmatch(body, -1)
	if sections := strings.Count(body, "<section"); len(links) != sections { // the skip link and the title row are one of each
		t.Errorf("%d links for %d sections", len(links), sections)
	}
	for _, l := range links {
		if !strings.Contains(body, `id="`+l[1]+`"`) {
			t.Errorf("there is no section %s", l[1])
		}
	}
}

func TestTheIndexOfProtocolsIsTheGalleryOfSystems(t *testing.T) {
	if to := rich(t).ask(t, "GET", "/protocols").Header.Get("Location"); to != "/play" {
		t.Errorf("/protocols leads to %q", to)
	}
}

func TestAboutHasTheLawAndTheLicencesOfWhatIsShipped(t *testing.T) {
	has(t, rich(t), "/about",
		"The build, scenario, seed and actions fully determine a run.", "components in this build: 1.",
		"example.com/work</b> v1.2.3", "used in the server and the WebAssembly engines", "You &lt;may&gt; use it.", strings.Repeat("ab", 32))
}

func TestAnyPageMayHoldAFigureInAFrameAndNothingElseOfTheSite(t *testing.T) {
	s := rich(t)
	r := s.ask(t, "GET", "/embed/raft/leader-crash")
	if csp := r.Header.Get("Content-Security-Policy"); strings.Contains(csp, "frame-ancestors") || !strings.Contains(csp, "default-src 'self'") || strings.Contains(csp, "unsafe") {
		t.Errorf("Content-Security-Policy: %q", csp)
	}
	if got := r.Header.Get("Cross-Origin-Resource-Policy"); got != "cross-origin" {
		t.Errorf("Cross-Origin-Resource-Policy: %q", got)
	}
	if r.Header.Get("Set-Cookie") != "" {
		t.Errorf("it sets a cookie: %q", r.Header.Get("Set-Cookie"))
	}
	if strings.Contains(r.body, "first-BBBBBBBB.js") || strings.Contains(r.body, "<nav") || strings.Count(r.body, "<a ") != 1 {
		t.Errorf("expected a figure and one link in\n%s", r.body)
	}
	has(t, s, "/embed/raft/leader-crash",
		`<link rel="canonical" href="https://quorumlab.example/play/raft/leader-crash">`,
		`<quorum-lab module="raft-starter" more="/play/raft/leader-crash" run="address" scenario="raft/leader-crash"`, `<a class="ql-mark" href="/" target="_blank"`)
}

func TestAFrameTakesItsThemeAndMomentFromItsAddress(t *testing.T) {
	s := rich(t)
	has(t, s, "/embed/raft/leader-crash?theme=dark&at=381.25ms%232", `<html lang="en" data-theme="dark">`, `at="381.25ms#2"`)
	has(t, s, "/embed/raft/leader-crash?seed=9&nodes=7&clocks=vector", `clocks="vector"`, `nodes="7"`, `seed="9"`)
	has(t, s, "/embed/raft/leader-crash?compact", `<quorum-lab compact module=`)
	if body := s.ask(t, "GET", "/embed/raft/leader-crash?seed=9").body; strings.Contains(body, `slot="first"`) {
		t.Errorf("the first frame of the scenario's own seed stands in a figure with another:\n%s", body)
	}
	body := s.ask(t, "GET", "/embed/raft/leader-crash?theme=pink&at=soon&seed=-1&nodes=many").body
	for _, bad := range []string{"data-theme", "pink", "soon", "seed=", "many"} {
		if _, lab, _ := strings.Cut(body, "<html"); strings.Contains(strings.Split(lab, "<pre")[0], bad) {
			t.Errorf("%s, which is nothing of its kind, came through:\n%s", bad, body)
		}
	}
}

func TestAPlayPageHasTheLinesThatEmbedIt(t *testing.T) {
	has(t, rich(t), "/play/raft/leader-crash",
		`popovertarget="embedding"`, `&lt;iframe src=&#34;https://quorumlab.example/embed/raft/leader-crash&#34;`, `title=&#34;Raft: leader crash&#34;`)
	s := start(t, func(s *Server) { s.URL = "" })
	has(t, s, "/play/raft/leader-crash", `src=&#34;http://`+s.site+`/embed/raft/leader-crash&#34;`)
}

func TestThePageForAuthorsShowsAFigureAtAMomentAndTheLinesThatShowItThere(t *testing.T) {
	s := start(t, func(s *Server) { s.Featured, s.Moment = "raft/leader-crash", "381.25ms#2" })
	has(t, s, "/embed", `<quorum-lab scenario="raft/leader-crash" module="" at="381.25ms#2"`,
		`scenario=&#34;raft/leader-crash&#34; at=&#34;381.25ms#2&#34;`, `/embed/raft/leader-crash?at=381.25ms%232&#34;`)
	has(t, start(t, func(s *Server) { s.Featured = "" }), "/embed", `<quorum-lab scenario="`)
}

func TestEveryPageHasATitleADescriptionAndItsOwnAddress(t *testing.T) {
	s := rich(t)
	titles := map[string]string{}
	for _, path := range []string{"/", "/lessons", "/find", "/play", "/play/raft", "/play/raft/leader-crash", "/protocols/raft", "/about"} {
		body := s.ask(t, "GET", path).body
		title := regexp.MustCompile(`<title>([^<]+)</title>`).FindStringSubmatch(body)
		if title == nil || !strings.HasSuffix(title[1], "Quorumlab") || titles[title[1]] != "" {
			t.Errorf("%s: title %q, also of %s", path, title, titles[title[1]])
		} else {
			titles[title[1]] = path
		}
		if !regexp.MustCompile(`<meta name="description" content="[^"]{10,}">`).MatchString(body) {
			t.Errorf("%s has no description", path)
		}
		if !strings.Contains(body, `<link rel="canonical" href="https://quorumlab.example`+path+`">`) {
			t.Errorf("%s does not name its address", path)
		}
		if strings.Count(body, "<h1") != 1 {
			t.Errorf("%s has %d headings of the first level", path, strings.Count(body, "<h1"))
		}
	}
}

func TestTheBarSaysWhereOneIs(t *testing.T) {
	s := rich(t)
	has(t, s, "/play", `href="/play" aria-current="page"`)
	// The canvas has the header's links in a menu.
	has(t, s, "/design", `href="/lessons"`, `href="/design" aria-current="page"`, `href="/find"`, ">Join</a>", "data-theme-switch")
	header := regexp.MustCompile(`(?s)<header class="ql-top ql-site">.*?</nav>`)
	link := regexp.MustCompile(`<a href="[^"]+"( aria-current="\w+")?>(\w+)</a>`)
	for path, current := range map[string]string{
		"/lessons": "Learn", "/labs": "Learn", "/labs/new": "Learn", "/interview": "Learn", "/glossary": "Learn", "/map": "Learn",
		"/play/raft/leader-crash": "Systems", "/protocols/raft": "Systems", "/evidence": "Systems",
		"/teach": "Teach", "/setup": "Teach", "/syllabus": "Teach", "/about": "", "/room": "",
	} {
		var all, marked []string
		for _, m := range link.FindAllStringSubmatch(header.FindString(s.ask(t, "GET", path).body), -1) {
			if all = append(all, m[2]); m[1] != "" {
				marked = append(marked, m[2])
			}
		}
		if strings.Join(all, " ") != "Learn Systems Design Teach" || strings.Join(marked, " ") != current {
			t.Errorf("the header of %s has %q, and marks %q", path, all, marked)
		}
		has(t, s, path, `role="search" action="/find"`, ">Join</a>", "data-theme-switch")
	}
	for _, path := range []string{"/lessons", "/labs", "/interview"} {
		_, tabs, _ := strings.Cut(s.ask(t, "GET", path).body, "ql-learn")
		tabs, _, _ = strings.Cut(tabs, "</nav>")
		if !strings.Contains(tabs, `href="`+path+`" aria-current="page"`) {
			t.Errorf("%s is not the current tab of Learn: %s", path, tabs)
		}
	}
	if body := s.ask(t, "GET", "/").body; strings.Contains(body, "aria-current") {
		t.Errorf("the home page is no place of the bar:\n%s", body)
	}
}

func TestNoPageNamesAnotherSite(t *testing.T) {
	s := rich(t)
	for _, path := range []string{"/", "/lessons", "/find", "/play", "/play/raft", "/play/raft/leader-crash", "/embed/raft/leader-crash", "/protocols/raft", "/about", "/nowhere"} {
		body := s.ask(t, "GET", path).body
		for _, m := range regexp.MustCompile(`(?:src|href|action|srcset|data|poster)="((?:https?:)?//[^"]*)"`).FindAllStringSubmatch(body, -1) {
			if !strings.HasPrefix(m[1], "https://quorumlab.example/") {
				t.Errorf("%s leads to %s", path, m[1])
			}
		}
	}
}

func TestAnAddressMayNameARunToHoldTheOtherAgainst(t *testing.T) {
	s := rich(t)
	has(t, s, "/play/raft/leader-crash?against=raft/election", `<quorum-lab`, `against="raft/election"`)
	has(t, s, "/play/raft/leader-crash?against=raft", `against="raft"`)
	if body := s.ask(t, "GET", "/play/raft/leader-crash").body; strings.Contains(body, "against=") {
		t.Errorf("a run that is held against nothing has another beside it:\n%s", body)
	}
	for _, unknown := range []string{"raft/nothing", "%22%3E%3Cscript%3E", "nothing"} {
		r := s.ask(t, "GET", "/play/raft/leader-crash?against="+unknown)
		if r.StatusCode != http.StatusNotFound || strings.Contains(r.body, `"><script>`) {
			t.Errorf("against=%s: got %d\n%s", unknown, r.StatusCode, r.body)
		}
	}
}

func TestWhatCanStandBesideARunIsListedByProtocols(t *testing.T) {
	r := rich(t).ask(t, "GET", "/scenarios/all.json")
	var all []struct {
		Title     string
		Scenarios []struct{ Name, Title string }
	}
	if err := json.Unmarshal([]byte(r.body), &all); err != nil || r.StatusCode != http.StatusOK {
		t.Fatalf("got %d, %v", r.StatusCode, err)
	}
	for _, p := range all {
		if p.Title == "Raft" && len(p.Scenarios) > 1 && p.Scenarios[0].Name == "raft/election" && p.Scenarios[0].Title == "election" {
			return
		}
	}
	t.Errorf("expected the scenarios of Raft in their order, got %s", r.body)
}

func TestALinkInAChatShowsWhatItLeadsTo(t *testing.T) {
	r := start(t, nil).ask(t, http.MethodGet, "/play/raft/leader-crash")
	for _, want := range []string{`<meta property="og:title" content="`, `<meta property="og:description" content="`, `<meta property="og:url" content="https://quorumlab.example/play/raft/leader-crash">`} {
		if !strings.Contains(r.body, want) {
			t.Errorf("expected %s", want)
		}
	}
}
