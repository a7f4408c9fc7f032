package routes

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/server/catalog"
)

// withGallery starts a server with five protocols, of which two have a sandbox and one a thumbnail, and one of the site's own.
func withGallery(t *testing.T) *started {
	t.Helper()
	protocols := []catalog.Protocol{
		{Name: "cassandra", Title: "Cassandra"},
		{Name: "dynamo", Title: "Dynamo: always writable", About: "A key-value store. It has a ring."},
		{Name: "kafka", Title: "Kafka", Module: "services", Sandbox: &catalog.Sandbox{Question: "Can a record be lost?", Text: "cluster kafka\n", At: "6s"}},
		{Name: "paxos", Title: "Paxos"},
		{Name: "raft", Title: "Raft (etcd)", Scenarios: []catalog.Scenario{{Name: "raft/leader-crash", Text: sampleText}}, Sandbox: &catalog.Sandbox{Question: "Who leads?"}},
		{Name: "zebra", Title: "<b>Zebra"},
	}
	for i := range protocols {
		if !catalog.Placed(&protocols[i]) {
			catalog.PlacedFirst(&protocols[i])
		}
	}
	c, err := catalog.New(protocols, nil)
	if err != nil {
		t.Fatal(err)
	}
	return start(t, func(s *Server) {
		s.Catalog, s.path = c, path()
		s.thumbnails = map[string]string{catalog.ProtocolThumbnail("raft"): `<svg id="of-raft"></svg>`, catalog.LessonThumbnail("elections"): `<svg id="of-elections"></svg>`}
	})
}

var cardLink = regexp.MustCompile(`</div><a href="/(?:play|lessons)/([\w-]+)">`)

func hasCards(t *testing.T, s *started, page string, want ...string) {
	t.Helper()
	var got []string
	for _, m := range cardLink.FindAllStringSubmatch(s.ask(t, "GET", page).body, -1) {
		got = append(got, m[1])
	}
	if !slices.Equal(got, want) {
		t.Errorf("%s has the cards %q, want %q", page, got, want)
	}
}

func TestTheGalleryHasACardForEachSystemWithOrWithoutAThumbnail(t *testing.T) {
	s := withGallery(t)
	hasCards(t, s, "/play", "zebra", "kafka", "raft", "cassandra", "paxos", "dynamo")
	has(t, s, "/play", "6 systems to run and break", `action="/find"`, "&lt;b&gt;Zebra",
		`aria-hidden="true"><svg id="of-raft"></svg>`, ">Raft (etcd)</a>", "1 scenario", "Who leads?",
		`id="protocol-paxos"><span class="anchor" id="family-2">`, ">Dynamo</a>", "<p>A key-value store.</p>")
	has(t, s, "/lessons", `<svg id="of-elections"></svg>`, ">Elections</a>", "12 min", "In progress", "Done", "Two majorities share a voter")
}

func TestATopicFiltersAGalleryWithoutScripts(t *testing.T) {
	s := withGallery(t)
	has(t, s, "/play", `href="/play" aria-current="true">All<`, `href="/play?topic=messaging-and-rpc">Messaging and RPC<`)
	has(t, s, "/play?topic=databases", `href="/play">All<`, `href="/play?topic=databases" aria-current="true"`)
	hasCards(t, s, "/play?topic=databases", "cassandra", "dynamo")
	hasCards(t, s, "/lessons?topic=consensus", "elections", "replicated-log")
	has(t, s, "/lessons?topic=consensus", `id="part-2"`)
	for _, page := range []string{"/play", "/lessons"} {
		if s.ask(t, "GET", page+"?topic=%3Cb%3E").body != s.ask(t, "GET", page).body {
			t.Errorf("%s with an unknown topic does not show everything", page)
		}
	}
}

func TestTheHomePageShowsTheFirstCardsOfTheGallery(t *testing.T) {
	s := withGallery(t)
	hasCards(t, s, "/", "zebra", "kafka", "raft", "cassandra")
	has(t, s, "/", "All 6 systems")
	if n := strings.Count(s.ask(t, "GET", "/").body, "<quorum-lab "); n != 1 {
		t.Errorf("the home page has %d figures", n)
	}
}

func TestASandboxsLinkPreviewShowsItsQuestionAndThumbnail(t *testing.T) {
	s := withGallery(t)
	has(t, s, "/play/raft", `content="https://quorumlab.example/preview/play/raft.png"`)
	for _, page := range []string{"play/raft", "play/raft/sandbox"} {
		if card, ok := s.card(page); !ok || card.Title != "Who leads?" || !strings.Contains(card.Figure, "of-raft") {
			t.Errorf("%s has the card %+v", page, card)
		}
	}
}
