package register

import "quorumlab/protocols/engine"

// A Server is a node that has a copy of the register.
type Server interface {
	engine.Node
	Stored() string // its copy's value
}

// A Reader is a client whose gets are answered.
type Reader interface {
	engine.Node
	Got() (value string, any bool) // what the last of them was answered with, if any was
}

// The forms of goals.
type (
	Got struct {
		Node  engine.NodeID `arg:"true" help:"the client"`
		Value string        `help:"the value; default: empty"`
	}
	Stored struct {
		Node  engine.NodeID `arg:"true" optional:"true" help:"the server; default: any"`
		Value string        `help:"the value; default: empty"`
	}
)

// Goals are those that all registers have.
func Goals() []engine.Goal {
	return []engine.Goal{
		engine.When("got", "whether a client's last get returned this value", func(g *engine.Global, f Got) bool {
			c, ok := engine.Find[Reader](g, f.Node)
			if !ok {
				return false
			}
			value, any := c.Got()
			return any && value == f.Value
		}).Said("{node} read {value|an empty value} / {node} did not read {value|an empty value}").Labeled("a client reads a given value"),
		engine.Measure("stored", "the number of servers that store this value; with a server, 1 if it does and 0 if not", func(g *engine.Global, f Stored) (n int64) {
			for id, s := range engine.Each[Server](g) {
				if (f.Node == 0 || f.Node == id) && s.Stored() == f.Value {
					n++
				}
			}
			return n
		}).Said("replicas that store {value|no value}").Labeled("replicas that store a value"),
	}
}
