// Package roles adds the requests of "Play a node" to package wasm/bridge. [schema.RoleRequests] describes them.
package roles

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/roleplay"
	"quorumlab/wasm/bridge"
	"quorumlab/wasm/internal/schema"
)

// Verbs returns the requests, for those of the protocols that have a Roleplay.
func Verbs(protocols []*engine.Protocol) map[string]bridge.Verb {
	return schema.Verbs[bridge.Verb](schema.ServeRole(handler{protocols}))
}

type handler struct{ protocols []*engine.Protocol }

// protocol returns the protocol that a request's first argument names.
func (h handler) protocol(r *schema.Request) (*engine.Protocol, error) {
	for _, p := range h.protocols {
		if len(r.Args) > 0 && p.Name == r.Args[0] && p.Roleplay != nil {
			return p, nil
		}
	}
	return nil, say.Errorf("expected the name of a protocol whose nodes can be played")
}

func (h handler) Roleplay(r *schema.Request) (*schema.Roleplay, error) {
	p, err := h.protocol(r)
	if err != nil {
		return nil, err
	}
	return declare(p), nil
}

func (h handler) Round(r *schema.Request) (*schema.RoundView, error) {
	p, err := h.protocol(r)
	if err != nil {
		return nil, err
	}
	n, ok := numbers(r.Args[1:])
	if !ok || len(n) != 3 || n[1] < 0 || n[2] < -1 || n[2] >= len(p.Roleplay.Seats) {
		return nil, say.Errorf("round: expected a round, a seed, and a seat from -1 to %d", len(p.Roleplay.Seats)-1)
	}
	deal := roleplay.Deal{Round: n[0], Seed: uint64(n[1])}
	for i, line := range strings.Split(r.Body, "\n") {
		if words := strings.Fields(line); len(words) > 0 && !read(&deal, words) {
			return nil, say.Errorf("round: line %d: expected player SEAT AFTER or answer Q OPTION", i+1)
		}
	}
	game, err := roleplay.Play(p, deal)
	if err != nil {
		return nil, err
	}
	return view(game, n[2]), nil
}

// read adds one line of a request to a deal, and reports whether it is well formed.
func read(deal *roleplay.Deal, words []string) bool {
	if n, ok := numbers(words[1:]); ok && words[0] == "player" && len(n) == 2 {
		deal.Players = append(deal.Players, roleplay.Player{Seat: n[0], After: n[1]})
		return true
	}
	if words[0] != "answer" || len(words) < 2 || len(words) > 3 {
		return false
	}
	q, err := strconv.Atoi(words[1])
	deal.Answers = append(deal.Answers, roleplay.Answer{Q: q, Option: strings.Join(words[2:], "")})
	return err == nil
}

func numbers(words []string) (all []int, ok bool) {
	for _, w := range words {
		n, err := strconv.Atoi(w)
		if err != nil {
			return nil, false
		}
		all = append(all, n)
	}
	return all, true
}
