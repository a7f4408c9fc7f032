package bridge

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// dispatch finds a request's handler: a method of module, rooms or session, or a verb that only this module has.
func (b *Bridge) dispatch(r *schema.Request) (schema.Response, error) {
	for _, service := range b.services {
		if service.Has(r.Verb) {
			return service.Handle(r)
		}
	}
	if own := b.verbs[r.Verb]; own != nil {
		members, err := own(r.Args, r.Body)
		return encoded(members), err
	}
	s, err := b.sessionOf(r)
	if err != nil {
		return nil, err
	}
	r.Args = r.Args[1:]
	if b.sessionVerb != nil {
		if response, err := b.sessionVerb(s, r); response != nil {
			return response, err
		}
	}
	r.Body = strings.TrimRight(r.Body, "\n")
	if err := s.admit(r); err != nil {
		return nil, err
	}
	return schema.ServeSession(s).Handle(r)
}

// sessionOf returns the session that a request's first argument names.
func (b *Bridge) sessionOf(r *schema.Request) (*session, error) {
	if len(r.Args) == 0 {
		return nil, say.Errorf("%s: expected a session", r.Verb)
	}
	s := b.sessions[r.Args[0]]
	if s == nil {
		return nil, say.Errorf("%s: unknown session %s", r.Verb, engine.Quote(r.Args[0]))
	}
	if r.Names = s.script.Cluster.Protocol; r.Names.Recorded != nil && traitsOf(r.Verb)&needsCode != 0 {
		return nil, sim.ErrReadOnly
	}
	return s, nil
}

// admit prepares a session for a request, or refuses the request.
func (s *session) admit(r *schema.Request) (err error) {
	if s.budget, err = budgetOf(r.Args); err != nil {
		return err
	}
	if err := s.begin(r.Args); err != nil {
		return err
	}
	if s.mirror != nil {
		s.grow()
	}
	switch t := traitsOf(r.Verb); {
	case t&needsRoom != 0 && s.mirror == nil:
		return say.Errorf("%s: this session does not belong to a room", r.Verb)
	case t&changesRun != 0 && s.mirror != nil && (r.Verb != "incident" || !s.plays()):
		return say.Errorf("%s: a room's run can only be changed through the room's log", r.Verb)
	}
	return nil
}

// traits say which sessions refuse a request. One that only reads the run has none.
type traits int

const (
	changesRun traits = 1 << iota // a mirror refuses it, because only the room's log changes its run
	needsCode                     // a recording refuses it, because it has no engine to run
	needsRoom                     // only a mirror accepts it
)

func traitsOf(verb string) traits {
	switch verb {
	case "act", "incident", "branch", "name", "challenge", "judge":
		return changesRun | needsCode
	case "until", "prune":
		return changesRun
	case "vary", "fix", "survey":
		return needsCode
	case "sync", "goal", "hash":
		return needsRoom
	}
	return 0
}
