package keystage

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

const (
	recentOps      = 64 // how far back a stage looks for requests
	maxClientCards = 4  // more clients are drawn as tiles
)

// A Request describes a client operation in a few words.
type Request struct {
	Verb    string // "put"
	Key     string // "" if it has no single key
	Value   string // the value written, or the one that a read returned
	Failure string // why it was refused; default "failed"

	Op engine.Op // set by New
}

// A Stage is a scene with its latest client requests.
type Stage struct {
	*engine.Scene
	describe func(engine.Op) Request
	requests []Request // newest first
}

// New returns the stage for a scene. describe returns the zero Request for an operation that is not a client's.
func New(scene *engine.Scene, describe func(engine.Op) Request) *Stage {
	s := &Stage{Scene: scene, describe: describe}
	for op := range scene.Recent(recentOps) {
		if r := describe(op); r.Verb != "" {
			r.Op = op
			s.requests = append(s.requests, r)
		}
	}
	return s
}

// Latest returns a client's latest request, or the zero value if it has no recent one. If client is 0, it is the latest that has a key.
func (s *Stage) Latest(client engine.NodeID) Request {
	for i := range s.requests {
		if r := &s.requests[i]; r.Op.Client == client || client == 0 && r.Key != "" {
			return *r
		}
	}
	return Request{}
}

// IsLost reports whether an acknowledged write of a value to a key is lost.
func (s *Stage) IsLost(key, value string) bool {
	return slices.ContainsFunc(s.Lost, func(h engine.Harm) bool {
		if h.Op == 0 {
			return false
		}
		r := s.describe(s.History.Op(h.Op))
		return r.Key == key && r.Value == value
	})
}

// Client adds a client's card to the first tier, with its latest request and the result.
func (s *Stage) Client(id engine.NodeID) *engine.Card {
	c, r := s.Card(id, "Client", engine.ClientIcon, 0), s.Latest(id)
	if len(s.OfRole("client")) > maxClientCards {
		clients := s.Group("Clients")
		clients.Tiles = true
		c.In(clients)
	}
	c.Activity("", "%", strings.TrimSpace(r.Verb+" "+r.Key))
	c.Facts().Chars = 11
	c.Fact("value", "%", r.Value)
	result, mark := s.result(&r)
	c.Fact("result", "%", result).Mark = mark
	return c
}

func (s *Stage) result(r *Request) (string, engine.Mark) {
	harmed := func(h engine.Harm) bool { return h.Op == r.Op.ID }
	switch {
	case r.Verb == "":
		return "", engine.Unmarked
	case slices.ContainsFunc(s.Lost, harmed):
		return "lost", engine.Lost
	case slices.ContainsFunc(s.Stale, harmed):
		return "stale", engine.Doubtful
	case r.Op.Acknowledged():
		return "ok", engine.Unmarked
	case r.Op.Refused() && r.Failure != "":
		return r.Failure, engine.Undone
	case r.Op.Refused():
		return "failed", engine.Undone
	case s.History.Totals(r.Op.Client).Open > 0:
		return "waiting", engine.Unmarked
	}
	return "unknown", engine.Doubtful
}
