package engine_test

import (
	"fmt"
	"log"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

type (
	Next    struct{}        // command: get a number
	Request struct{}        // message to the server
	Reply   struct{ N int } // message to the client
	Number  struct{ N int } // result of Next
	retry   struct{}        // timer
)

// SequencerParams can be set on a scenario's cluster line.
type SequencerParams struct {
	Timeout engine.Duration `help:"how long a client waits before it retries" min:"1ms" max:"10s"`
}

// A server issues increasing numbers.
type server struct{ last int }

func (s *server) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start: // also after a crash, which erases the struct but not the disk
		e.Disk.Get("last", &s.last)
	case Request:
		s.last++
		out.Persist("last", s.last)
		out.Send(in.From, Reply{s.last}) // leaves once the write is durable
		out.Note("The server issues % to %.", s.last, in.From)
	}
}

// A client requests a number until it gets one.
type client struct {
	engine.Config[SequencerParams]
	op engine.OpID // the pending operation, or 0
}

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case Next:
		c.op = in.Op
		c.request(out)
	case retry:
		out.Note("% times out and retries.", c.ID)
		c.request(out)
	case Reply:
		if c.op != 0 {
			out.CancelTimer(retry{})
			out.Return(c.op, Number(e))
			c.op = 0
		}
	}
}

func (c *client) request(out *engine.Out) {
	out.Send(engine.ID('n', 1), Request{})
	out.SetTimer(retry{}, c.Params.Timeout)
}

var sequencer = engine.Protocol{
	Name:  "sequencer",
	Title: "A sequence server",
	Roles: []engine.Role{{
		Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 1,
		New: engine.New(func(engine.Config[SequencerParams]) engine.Node { return &server{} }),
	}, {
		Name: "client", Letter: 'c', Min: 1, Default: 1, Max: 9, Commands: []any{Next{}}, Sequential: true,
		New: engine.New(func(c engine.Config[SequencerParams]) engine.Node { return &client{Config: c} }),
	}},
	Params:   SequencerParams{Timeout: 100 * engine.Millisecond},
	Messages: []any{Request{}, Reply{}},
	Timers:   []any{retry{}},
	Results:  []any{Number{}},
}

// A complete engine: a server whose counter survives a crash, and a client that retries.
func Example() {
	script, err := scenario.Parse(`cluster sequencer latency=10ms
command c1 next
at 50ms crash n1
command c1 next
at 100ms restart n1
run 100ms
`, func(string) *engine.Protocol { return &sequencer })
	if err != nil {
		log.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(result.Output())
	// Output:
	// 0ms        you: command c1 next
	// 10ms       The server issues 1 to c1.
	// 50ms       you: crash n1
	// 50ms       you: command c1 next
	// 100ms      you: restart n1
	// 150ms      c1 times out and retries.
	// 160ms      The server issues 2 to c1.
	// 200ms      the end: 13 events, 5 messages
}
