package catalog

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// A Game is a protocol whose nodes people can play.
type Game struct {
	Protocol Protocol
	Title    string // "Raft" for raft-small
	*engine.Roleplay
}

// Path returns the URL path of the game's page.
func (g Game) Path() string { return "/roles/" + g.Protocol.Name }

// GamePath returns the path of the game that a catalog's protocol leads to, or "" if it has none.
func (p *Protocol) GamePath() string { return p.gamePath }

// playedAs maps a protocol that runs a library, whose decisions a person can't make, to our model of it.
var playedAs = map[string]string{"raft": "raft-small"}

// gameOrder lists games from the easiest to the hardest. Any others come first.
var gameOrder = []string{"twophase", "saga", "raft-small", "paxos"}

// Games returns the protocols that have a Roleplay, the easiest first.
func (c *Catalog) Games() (games []Game) {
	for _, p := range c.Protocols() {
		if p.Roleplay != nil {
			g, _ := c.Game(p.Name)
			games = append(games, g)
		}
	}
	slices.SortStableFunc(games, func(a, b Game) int {
		return slices.Index(gameOrder, a.Protocol.Name) - slices.Index(gameOrder, b.Protocol.Name)
	})
	return games
}

// Game returns the game for a protocol, if it has one. For raft, that is raft-small's.
func (c *Catalog) Game(protocol string) (Game, bool) {
	p, ok := c.Protocol(protocol)
	if model, has := playedAs[protocol]; has && !p.custom() {
		p, ok = c.Protocol(model)
	}
	if !ok || p.Roleplay == nil {
		return Game{}, false
	}
	return Game{Protocol: p, Title: strings.TrimSuffix(p.Title, " (minimal)"), Roleplay: p.Roleplay}, true
}
