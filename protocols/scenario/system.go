package scenario

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// System is the name of every protocol that a scenario composes of parts. Such a scenario starts with `system` in place of `cluster
// system`, and its declarations come next. To accept them, a lookup function returns the protocol of package compose under this name.
// If it returns an ordinary protocol of that name, `cluster system` runs that one.
const System = "system"

// system compiles the declarations after a system's cluster line, and returns a lookup function that finds the result. For any other
// cluster line it returns the parser's own. short is whether the line omits the word cluster.
func (p *parser) system(n int, words []engine.Word, short bool) (func(string) *engine.Protocol, error) {
	if len(words) == 0 || !isWord(words[0], System) {
		return p.lookup, nil
	}
	protocol := p.lookup(System)
	if !short && protocol != nil && protocol.System == nil {
		return p.lookup, nil
	}
	if protocol == nil || protocol.System == nil {
		return nil, errorAt(n, 0, "the text declares a system, but systems can't be run here%s", replacedBy(protocol, System))
	}
	compiled, err := protocol.System.Compile(p.below)
	if err != nil {
		e := programError(err)
		e.Line += n
		return nil, e
	}
	if compiled.System.Source != protocol.System.Source { // callers recognize a protocol that they passed in
		protocol = compiled
	}
	p.declared = strings.Count(protocol.System.Source, "\n")
	return func(string) *engine.Protocol { return protocol }, nil
}

// replacedBy ends the error about a missing language, if a lookup of its name found a user's protocol instead.
func replacedBy(found *engine.Protocol, name string) string {
	if found == nil || found.Name != name {
		return ""
	}
	return ": a Go protocol named " + name + " replaces them; rename it to run both"
}

// checkCommand lets a system check the command of an action.
func checkCommand(s *engine.System, action sim.Action) (err error) {
	var to []engine.NodeID
	var command any
	switch a := action.(type) {
	case sim.Command:
		to, command = []engine.NodeID{a.To}, a.Event
	case sim.Load:
		to, command = a.To, a.Event
	}
	for i := 0; s != nil && err == nil && i < len(to); i++ {
		err = s.Check(to[i], command)
	}
	return err
}

// clusterWords is how a protocol's cluster line starts.
func clusterWords(p *engine.Protocol) string {
	if p.System != nil {
		return System
	}
	return "cluster " + p.Name
}

// declarations is what follows a system's cluster line, from the newline that ends it.
func declarations(p *engine.Protocol) string {
	if p.System == nil {
		return ""
	}
	return strings.TrimSuffix("\n"+p.System.Source, "\n")
}

// display words an error in terms of a system's machines.
func (s *Script) display(e *Error) *Error {
	p := s.Cluster.Protocol
	if p == nil || p.System == nil {
		return e
	}
	if before, after, ok := strings.Cut(e.Text, "a node such as n1"); ok {
		e.Text = before + "a machine" + after + "; this system has " + strings.Join(p.System.Machines, " ")
	}
	e.Text = p.System.Display(e.Text)
	return e
}

func (s *Script) displayError(err error) error {
	if e, ok := err.(*Error); ok {
		return s.display(e)
	}
	return err
}
