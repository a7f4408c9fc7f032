package routes

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/server/catalog"
)

func TestPagesLinkToTheGamesThatProtocolsDeclare(t *testing.T) {
	protocols := []catalog.Protocol{
		{Name: "kafka", Title: "Kafka", Sandbox: &catalog.Sandbox{Question: "Can a record be lost?"}},
		{Name: "raft", Title: "Raft (etcd)", Scenarios: []catalog.Scenario{{Name: "raft/leader-crash", Text: sampleText}}, Sandbox: &catalog.Sandbox{Question: "Who leads?"}},
		{Name: "raft-small", Title: "Raft (minimal)", Roleplay: &engine.Roleplay{Guarantee: "A term has one leader."}},
	}
	for i := range protocols {
		catalog.Placed(&protocols[i])
	}
	c, err := catalog.New(protocols, nil)
	if err != nil {
		t.Fatal(err)
	}
	s := start(t, func(s *Server) { s.Catalog = c })
	for _, page := range []string{"/play/raft", "/play/raft/leader-crash", "/protocols/raft/scenarios", "/protocols/raft", "/play/raft-small"} {
		has(t, s, page, `href="/roles/raft-small">Play a node</a></nav>`)
	}
	if strings.Contains(s.ask(t, "GET", "/play/kafka").body, `href="/roles`) {
		t.Error("a page links to a game that does not exist")
	}
}
