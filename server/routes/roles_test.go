package routes

import (
	"net/http"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/server/catalog"
)

func TestAProtocolWithARoleplayHasAGame(t *testing.T) {
	game := &engine.Roleplay{Guarantee: "One leader in a term.", Seats: []engine.Seat{{Role: "server n1", Job: "You vote."}}}
	raft := richer(t).Protocols()[0]
	c, err := catalog.New([]catalog.Protocol{raft, {
		Name: "raft-small", Title: "Raft (minimal)", Module: "core", Roleplay: game,
		Scenarios: []catalog.Scenario{{Name: "raft-small/election", Text: "cluster raft-small\n"}},
	}}, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := start(t, func(s *Server) { s.Catalog = c })
	has(t, s, "/roles", `href="/roles/raft-small">Raft</a>`, "One leader in a term.", "server n1")
	has(t, s, "/roles/raft-small", `data-roles="raft-small" data-title="Raft"`, "One leader in a term.", "You vote.", `data-play="alone"`)
	has(t, s, "/sitemap.xml", "/roles</loc>", "/roles/raft-small</loc>")
	has(t, s, "/find?q=raft+game", `href="/roles"`)
	if strings.Contains(s.ask(t, "GET", "/roles/raft-small").body, `data-play="friends"`) {
		t.Error("a server without rooms offers to play with friends")
	}
	if r := s.ask(t, "GET", "/roles/raft?room=KHD472M"); r.StatusCode != http.StatusFound || r.Header.Get("Location") != "/roles/raft-small?room=KHD472M" {
		t.Errorf("/roles/raft: got %d to %q", r.StatusCode, r.Header.Get("Location"))
	}
}
