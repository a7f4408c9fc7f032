package drawtest

import (
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
)

// terminal is a protocol with consoles and a graph. Its server echoes statements, except that "lock" takes the only lock, "unlock"
// releases it, "hang" fails after a second, and "commit" fails if strict is set.
var terminal = engine.Protocol{
	Name: "terminal", Title: "Terminal", About: "Clients with consoles.",
	Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 1, New: engine.New(func(c engine.Config[terminalParams]) engine.Node { return &echoServer{Config: c} })},
		{Name: "client", Letter: 'c', Min: 2, Default: 2, Max: 4, Outside: true, Commands: []any{Type{}, Queue{}, Next{}},
			New: engine.New(func(c engine.Config[terminalParams]) engine.Node { return &typist{Config: c} })},
	},
	Params: terminalParams{}, Messages: []any{Query{}, Reply{}}, Timers: []any{timeout{}}, Results: []any{Done{}},
	Stage: terminalStage, Layout: engine.Ring,
	Sandbox: &engine.Sandbox{Question: "What happens?", Scenario: "cluster terminal latency=5ms\n", Settle: 2 * engine.Second,
		Settings: []engine.Setting{{Param: "strict", Name: "strict", Choices: []string{"false", "true"}}}},
}

type (
	terminalParams struct{ Strict bool }

	Type struct {
		Text string `arg:"true"`
	}
	Queue Type
	Next  struct{}
	Done  struct{}

	Query struct{ Input string }
	Reply struct {
		Output string
		Failed bool
	}
	timeout struct{ Client engine.NodeID }
)

type echoServer struct {
	engine.Config[terminalParams]
	lockers []engine.NodeID // the holder, then those that wait
}

func (s *echoServer) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case timeout:
		out.Send(e.Client, Reply{"ERROR: timeout", true})
	case Query:
		switch {
		case e.Input == "hang":
			out.SetTimer(timeout{in.From}, engine.Second)
		case e.Input == "commit" && s.Params.Strict:
			out.Send(in.From, Reply{"ERROR: strict", true})
		case e.Input == "lock":
			if s.lockers = append(s.lockers, in.From); len(s.lockers) == 1 {
				out.Send(in.From, Reply{Output: "LOCKED"})
			}
		case e.Input == "unlock" && len(s.lockers) > 1:
			s.lockers = slices.Delete(s.lockers, 0, 1)
			out.Send(s.lockers[0], Reply{Output: "LOCKED"})
			fallthrough
		default:
			out.Send(in.From, Reply{Output: "echo " + e.Input})
		}
	}
}

type typist struct {
	engine.Config[terminalParams]
	lines  []engine.ConsoleLine
	queued []string
	op     engine.OpID
}

func (c *typist) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Queue:
		c.queued = append(c.queued, e.Text)
		out.Return(in.Op, Done{})
	case Next:
		c.send(c.queued[0], in, out)
		c.queued = c.queued[1:]
	case Type:
		c.send(e.Text, in, out)
	case Reply:
		c.lines = append(c.lines, engine.ConsoleLine{Text: e.Output, Error: e.Failed})
		out.Return(c.op, Done{})
		c.op = 0
	}
}

func (c *typist) send(text string, in engine.Input, out *engine.Out) {
	c.op, c.lines = in.Op, append(c.lines, engine.ConsoleLine{Prompt: "test=#", Text: text})
	out.Send(c.Of('n')[0], Query{text})
}

func terminalStage(s *engine.Scene) {
	server := s.OfRole("server")[0]
	s.Card(server, "Server", engine.DatabaseIcon, 1)
	graph := s.Inset("waits", "Waits", engine.LockIcon, 2).Graph("Waits for", 4)
	for id, c := range engine.Each[*typist](&s.Global) {
		s.Link(s.Card(id, "Client", engine.ClientIcon, 0).End, engine.At(server), engine.DataLink, "")
		graph.Line(id.String())
		console := s.Console(id, "Session "+strconv.Itoa(id.Index()))
		console.Ink, console.Lines, console.Prompt, console.Queued = id.Index(), c.lines[max(0, len(c.lines)-12):], "test=#", c.queued
		console.Action, console.Next, console.Examples = "command "+id.String()+" type", "command "+id.String()+" next", []string{"lock", "unlock"}
		if c.op != 0 {
			console.Busy = "waiting for the server"
		}
	}
}
