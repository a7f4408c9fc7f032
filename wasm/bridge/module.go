package bridge

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/schema"
)

// module implements [schema.ModuleRequests].
type module struct{ *Bridge }

func (b module) List(*schema.Request) (*schema.ListResponse, error) {
	list := &schema.ListResponse{}
	for _, p := range b.protocols {
		list.Protocols = append(list.Protocols, schema.ProtocolName{Name: p.Name, Title: p.Title})
	}
	return list, nil
}

func (b module) Declare(r *schema.Request) (*schema.DeclareResponse, error) {
	if len(r.Args) != 1 || b.lookup(r.Args[0]) == nil {
		return nil, say.Errorf("declare: expected the name of a protocol in this module")
	}
	return &schema.DeclareResponse{Decl: *declare(b.lookup(r.Args[0]))}, nil
}

func (b module) Check(r *schema.Request) (*schema.Empty, error) {
	_, err := scenario.Parse(r.Body, b.lookup)
	return &schema.Empty{}, err
}

func (b module) Override(r *schema.Request) (*schema.TextResponse, error) {
	text, err := b.overridden(r.Body)
	return &schema.TextResponse{Text: schema.Source(text)}, err
}

// overridden applies the settings on a body's first line to the scenario below it.
func (b module) overridden(body string) (string, error) {
	settings, text, _ := strings.Cut(body, "\n")
	script, err := scenario.Parse(text, b.lookup)
	if err != nil {
		return "", err
	}
	if script, err = script.Override(settings); err != nil {
		return "", err
	}
	return script.String(), nil
}

func (b module) Open(r *schema.Request) (run *schema.Run, err error) {
	text := r.Body
	if slices.Contains(r.Args, "override") {
		if text, err = b.overridden(r.Body); err != nil {
			return nil, err
		}
	}
	return b.start(r, func() (*session, error) { return newSession(text, b.lookup) })
}

func (b module) Join(r *schema.Request) (*schema.Run, error) {
	return b.start(r, func() (*session, error) { return b.join(r.Args) })
}

func (b module) Attempt(r *schema.Request) (*schema.Run, error) {
	return b.start(r, func() (*session, error) { return b.attempt(r.Args, r.Body) })
}

// start stores a new session under the request's first argument, and returns its first Run.
func (b module) start(r *schema.Request, create func() (*session, error)) (run *schema.Run, err error) {
	if len(r.Args) == 0 {
		return nil, say.Errorf("%s: expected a session", r.Verb)
	}
	if _, ok := b.sessions[r.Args[0]]; !ok && len(b.sessions) >= sessionsMax {
		return nil, say.Errorf("%s: too many sessions on this page (limit %d)", r.Verb, sessionsMax)
	}
	budget, err := budgetOf(r.Args[1:])
	if err != nil {
		return nil, err
	}
	s, err := create()
	if err != nil {
		return nil, err
	}
	s.bulkOf, r.Names = b.bulkOf, s.script.Cluster.Protocol
	if err := s.begin(r.Args); err != nil {
		return nil, err
	}
	b.sessions[r.Args[0]] = s
	decl := declare(s.script.Cluster.Protocol)
	if s.shows != nil {
		run = s.run(s.rec.Head().Count())
	} else if run, err = s.goOn(budget); err != nil {
		return nil, err
	}
	run.Decl = decl
	return run, nil
}

func (b module) Close(r *schema.Request) (*schema.Empty, error) {
	if _, err := b.sessionOf(r); err != nil {
		return nil, err
	}
	delete(b.sessions, r.Args[0])
	b.dropSurvey(r.Args[0])
	return &schema.Empty{}, nil
}
