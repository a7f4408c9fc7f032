package singlecopy

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/register"
)

// Params are what a cluster line can set.
type Params struct {
	Script string `help:"the clients’ built-in workload: none, each puts its own value and then gets (put-get), or c1 puts and the others get twice (one-writer)" oneof:"none put-get one-writer" fixed:"clients have already started their scripts"`
}

// Protocol declares all that the kernel, the search, the page and the tests need to know.
var Protocol = engine.Protocol{
	Name:  "single-copy",
	Title: "Single-copy register",
	About: "A model of an unreplicated register that clients read and write. It is linearizable on one server, but not on two servers " +
		"that don't synchronize. Based on an example from the Stateright model checker.",
	Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 5, Help: "stores its own copy of the value, with no replication",
			NoAdd: "clients have a fixed list of servers",
			New:   engine.New(func(c engine.Config[Params]) engine.Node { return &server{Config: c} })},
		register.ClientRole(func(p Params) string { return p.Script }),
	},
	Params:   Params{Script: register.NoScript},
	Messages: register.Messages(),
	Results:  register.Results(),
	Model:    register.Model(),
	Goals:    register.Goals(),
	Audit:    register.Audit(),
	Assumes:  engine.Assumptions{Reliable: true, Crashes: engine.Never},
	Explore:  engine.Exploration{Params: Params{Script: register.PutGet}},
	Stage:    stage,
	Sandbox:  sandbox(),
	Answer:   answer,
	Layout:   engine.Ring,
	Statuses: append(register.Statuses(), engine.Status{Name: "ready", Shape: engine.Circle, Means: "a server that is ready for requests"}),
	Kinds:    register.Kinds(),
	Panels: []engine.Panel{{Name: "copies", Kind: engine.TablePanel, Widget: engine.FactsWidget, OnStage: true,
		Legend: "each server’s value"}},
}

// A server keeps one value.
type server struct {
	engine.Config[Params]
	value string
}

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case register.PutMsg:
		if s.value == "" {
			out.Chapter("% stores a value", s.ID)
		}
		s.value = e.Value
		out.Note("% stores % and acknowledges the write.", s.ID, register.Text(s.value))
		out.Send(in.From, register.PutOk{Req: e.Req})
	case register.GetMsg:
		out.Note("% responds with its stored value: %.", s.ID, register.Text(s.value))
		out.Send(in.From, register.GetOk{Req: e.Req, Value: s.value})
	}
}

// Stored is the value that it has.
func (s *server) Stored() string { return s.value }

// View draws the server and its value.
func (s *server) View(v *engine.View) {
	v.Status("ready")
	v.Field("value", register.Text(s.value))
	if !v.Brief() {
		v.Widget(s.drawCopy(new(engine.Card)))
	}
}
