package program

import (
	"regexp"
	"strings"
	"testing"
)

var relatedLink = regexp.MustCompile(`<a data-kind="(\w+)" href="/\w+/([^"]+)">`)

// relatedIDs returns the IDs of a page's related lessons, labs and interview questions by kind, separated by spaces.
func relatedIDs(t *testing.T, url string) map[string]string {
	t.Helper()
	_, body := get(t, url)
	_, nav, _ := strings.Cut(string(body), `<nav id="related"`)
	nav, _, _ = strings.Cut(nav, "</nav>")
	ids := map[string]string{}
	for _, m := range relatedLink.FindAllStringSubmatch(nav, -1) {
		ids[m[1]] = strings.TrimSpace(ids[m[1]] + " " + m[2])
	}
	return ids
}

func TestALessonLinksToItsProtocolsSandbox(t *testing.T) {
	site := sharedSite(t)
	for id, protocol := range map[string]string{"elections": "raft", "paxos": "paxos", "saga-orchestrated": "saga"} {
		if _, body := get(t, site+"/lessons/"+id); !strings.Contains(string(body), `<a href="/play/`+protocol+`">`) {
			t.Errorf("the lesson %s has no link to the sandbox of %s", id, protocol)
		}
	}
}

func TestALessonLinksToItsProtocolsGame(t *testing.T) {
	site := sharedSite(t)
	for id, game := range map[string]string{"elections": "raft-small", "paxos": "paxos", "saga-orchestrated": "saga", "two-phase-commit": "twophase"} {
		if _, body := get(t, site+"/lessons/"+id); !strings.Contains(string(body), `<a href="/roles/`+game+`">`) {
			t.Errorf("the lesson %s has no link to the game of %s", id, game)
		}
	}
	if _, body := get(t, site+"/lessons/cassandra"); strings.Contains(string(body), `href="/roles`) {
		t.Error("the lesson on Cassandra links to a game")
	}
}

func TestEverySystemLinksToItsLessonsLabsAndQuestions(t *testing.T) {
	site := sharedSite(t)
	c, err := builtin()
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range c.Protocols() {
		if relatedIDs(t, site+"/play/"+p.Name)["lesson"] == "" {
			t.Errorf("the sandbox of %s links to no lesson: add one to nearest in server/catalog/prerequisites.go", p.Name)
		}
	}
	// Each list begins like this. "" means that the list is empty.
	for name, want := range map[string]struct{ lesson, lab, interview string }{
		"raft":        {"elections replicated-log commit-is-a-promise", "raft-election raft-log", "con-2"},
		"raft-small":  {"elections replicated-log commit-is-a-promise", "raft-election raft-log", "con-1"},
		"twophase":    {"two-phase-commit commit-or-saga", "two-phase-commit", "tx-1 tx-2"},
		"threephase":  {"three-phase-commit", "two-phase-commit", "tx-1"},
		"saga":        {"saga-orchestrated saga-choreographed commit-or-saga", "two-phase-commit", "tx-3"},
		"paxos":       {"paxos", "", "con-4"},
		"multi-paxos": {"raft-beside-paxos", "", "con-4"},
		"abd":         {"quorums", "abd-register", "cap-2"},
		"broadcast":   {"broadcast", "reliable-broadcast", ""},
	} {
		p, _ := c.Protocol(name)
		for _, path := range []string{"/play/" + name, "/play/" + p.Scenarios[0].Name, "/protocols/" + name + "/scenarios", "/protocols/" + name} {
			got := relatedIDs(t, site+path)
			for kind, first := range map[string]string{"lesson": want.lesson, "lab": want.lab, "interview": want.interview} {
				if !strings.HasPrefix(got[kind]+" ", first+" ") {
					t.Errorf("%s: the %s links are %q, want %q first", path, kind, got[kind], first)
				}
			}
		}
	}
}
