package routes

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"quorumlab/server/catalog"
)

const sandboxText = "cluster raft nodes=3\nload c1 put key=x value=%\n"

// withSandbox starts a server whose only protocol has a sandbox.
func withSandbox(t *testing.T) *started {
	t.Helper()
	c, err := catalog.New([]catalog.Protocol{{
		Name: "raft", Title: "Raft", About: "A replicated log.", Module: "raft",
		Scenarios: []catalog.Scenario{{Name: "raft/leader-crash", Text: "cluster raft\n"}},
		Sandbox:   &catalog.Sandbox{Question: "Who leads?", Text: sandboxText, At: "2s"},
	}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return start(t, func(s *Server) { s.Catalog = c })
}

func TestAProtocolsPageIsItsSandbox(t *testing.T) {
	s := withSandbox(t)
	for _, path := range []string{"/play/raft", "/play/raft/sandbox"} {
		has(t, s, path, `<p id="question">Who leads?</p>`, `data-anchors="scenarios wrong lessons runs-1"`, `data-opens="expert" aria-pressed="false"`,
			`scenario="raft/sandbox" module="raft-starter" controls="full" sandbox at="2s" data-autoplay`)
	}
	if body := s.ask(t, "GET", "/play/raft?at=5s").body; !strings.Contains(body, `at="5s"`) || strings.Contains(body, "data-autoplay") {
		t.Errorf("a link to a moment does not wait there:\n%s", body)
	}
	has(t, s, "/play/raft/leader-crash", `<p id="question">Leader crash</p>`, `data-opens="expert" aria-pressed="true"`)
}

func TestAPageThatNamesARoomWaitsForTheRoomsRun(t *testing.T) {
	s := withSandbox(t)
	for _, path := range []string{"/play/raft", "/play/raft/leader-crash"} {
		waits := regexp.MustCompile(`<quorum-lab [^>]* room[ >]`)
		if waits.MatchString(s.ask(t, "GET", path).body) || !waits.MatchString(s.ask(t, "GET", path+"?room=KHD472M").body) {
			t.Errorf("%s should have the attribute room only with ?room=", path)
		}
	}
}

func TestEveryPageOfASystemHasItsThreeTabs(t *testing.T) {
	s := withSandbox(t)
	tab := regexp.MustCompile(`<a href="([^"]+)"( aria-current="\w+")?[^>]*>(Sandbox|Scenarios|Reference)</a>`)
	for path, current := range map[string]string{
		"/play/raft": "Sandbox", "/protocols/raft/scenarios": "Scenarios", "/play/raft/leader-crash": "Scenarios", "/protocols/raft": "Reference",
	} {
		var links, marked []string
		body := s.ask(t, "GET", path).body
		for _, m := range tab.FindAllStringSubmatch(body, -1) {
			if links = append(links, m[1]); m[2] != "" {
				marked = append(marked, m[3])
			}
		}
		if got := strings.Join(links, " "); got != "/play/raft /protocols/raft/scenarios /protocols/raft" || strings.Join(marked, " ") != current {
			t.Errorf("%s has the tabs %s, and marks %q", path, got, marked)
		}
		if strings.Count(body, "<h1") != 1 || !strings.Contains(body, ">Raft</h1>") {
			t.Errorf("%s does not have the system's name as its only h1", path)
		}
	}
	has(t, s, "/protocols/raft/scenarios", `id="scenarios"`, `id="runs-1"`, `href="/play/raft/leader-crash"`)
	if r := s.ask(t, "GET", "/protocols/ruft/scenarios"); r.StatusCode != http.StatusNotFound {
		t.Errorf("the scenarios of an unknown protocol: %s", r.Status)
	}
}

func TestASandboxCanBeEmbeddedButIsNotListed(t *testing.T) {
	s := withSandbox(t)
	has(t, s, "/embed/raft/sandbox", `scenario="raft/sandbox"`)
	has(t, s, "/embed/raft/sandbox?show=stage+code&settings=a%3D%22b", `settings="a=&#34;b"`, `show="stage code"`)
	has(t, s, "/play/raft", `data-parts`, `&lt;quorum-lab sandbox=&#34;raft&#34; show=&#34;counters stage incidents settings&#34;&gt;`, `isCustomElement`)
	if got := s.ask(t, "GET", "/scenarios/raft/sandbox.txt").body; got != sandboxText {
		t.Errorf("its text is %q", got)
	}
	if body := s.ask(t, "GET", "/protocols/raft/scenarios").body; strings.Contains(body, `href="/play/raft/sandbox"`) {
		t.Errorf("the sandbox is listed as a scenario:\n%s", body)
	}
}

func TestAProtocolWithoutASandboxListsOnlyItsScenarios(t *testing.T) {
	s := rich(t)
	if body := s.ask(t, "GET", "/play/raft").body; strings.Contains(body, "<quorum-lab") || strings.Contains(body, ">Sandbox<") {
		t.Errorf("the page has a player or a tab for one:\n%s", body)
	}
	if to := s.ask(t, "GET", "/protocols/raft/scenarios").Header.Get("Location"); to != "/play/raft" {
		t.Errorf("its Scenarios tab leads to %q", to)
	}
	if got := s.ask(t, "GET", "/scenarios/raft/sandbox.txt").body; !strings.Contains(got, "scenario not found") {
		t.Errorf("its sandbox is %q", got)
	}
}
