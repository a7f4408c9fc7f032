package engine

import (
	"slices"
	"strings"
)

// A System describes a protocol that is composed of others: see package compose. Its nodes are machines.
//
// Readers know a machine by a name such as log.n1, which a NodeID has no room for. So the kernel numbers the machines with MachineLetter,
// as ^1, ^2 and so on. Text from a reader passes through Resolve, and text for a reader through Display. Both accept a nil System.
type System struct {
	// Source is the declarations as written, each line with its newline. It is empty in the protocol that stands for all systems.
	Source string
	// Machines are the names of the nodes, in order.
	Machines []string
	// Compile reads the declarations at the start of lines, and returns their protocol. Its errors are of type *ProgramError, with line
	// numbers that count from the first of these lines.
	Compile func(lines []string) (*Protocol, error)
	// Check refuses a command that a machine's role accepts, but that makes no sense in this system.
	Check func(to NodeID, command any) error
	// Plan belongs to package compose.
	Plan any
}

// MachineLetter is the letter of a system's nodes.
const MachineLetter = '^'

// Resolve returns words with machine names replaced by node IDs, also in lists, ranges and message IDs.
func (s *System) Resolve(words []Word) []Word {
	if s == nil {
		return words
	}
	words = slices.Clone(words)
	for i := range words {
		words[i].Value = s.ResolveText(words[i].Value)
	}
	return words
}

// ResolveText replaces the machine names in a text with node IDs.
func (s *System) ResolveText(text string) string {
	if s == nil {
		return text
	}
	var b []byte
	for at := 0; at < len(text); at++ {
		i := -1
		if at == 0 || !inName(text[at-1]) {
			i = slices.IndexFunc(s.Machines, func(name string) bool {
				rest, ok := strings.CutPrefix(text[at:], name)
				return ok && (rest == "" || !inName(rest[0]))
			})
		}
		if i < 0 {
			b = append(b, text[at])
		} else {
			b, at = ID(MachineLetter, i+1).AppendText(b), at+len(s.Machines[i])-1
		}
	}
	return string(b)
}

// Display replaces the node IDs in a text with machine names.
func (s *System) Display(text string) string {
	if s == nil || strings.IndexByte(text, MachineLetter) < 0 {
		return text
	}
	return withNames(text, MachineLetter, s.Machines)
}

// withNames replaces the node IDs that have a letter with their names.
func withNames(text string, letter byte, names []string) string {
	b := make([]byte, 0, len(text)+len(text)/4)
	for at := 0; at < len(text); at++ {
		n, end := 0, at+1
		if text[at] == letter && (at == 0 || !isDigit(text[at-1])) { // 2^5 is a power
			for ; end < len(text) && isDigit(text[end]) && n <= len(names); end++ {
				n = 10*n + int(text[end]-'0')
			}
		}
		if n < 1 || n > len(names) {
			b = append(b, text[at])
		} else {
			b, at = append(b, names[n-1]...), end-1
		}
	}
	return string(b)
}

func isDigit(c byte) bool { return '0' <= c && c <= '9' }
func inName(c byte) bool  { return isDigit(c) || 'a' <= c && c <= 'z' || c == '-' }

// A Guest says how a host runs a node of another protocol. See [Out.Host].
type Guest struct {
	Scope  string              // as in [Out.In]; it may be empty
	Rename func(NodeID) NodeID // gives the host's ID for a node that the guest's notes mention
	Quiet  bool                // its notes are asides
}

// Disk returns the guest's share of its host's disk.
func (g *Guest) Disk(host *Disk) *Disk { return host.under(g.Scope) }

// Host steps a guest, and returns the effects that it wants. The host may change them in place, and must remove those that it handles
// itself by setting their Kind to 0 and calling [Out.Compact] before it does anything else. stays reports whether the guest called Stays.
func (o *Out) Host(g *Guest, node Node, in *Input) (effects []Effect, stays bool) {
	first, scope, quiet := len(o.effects), o.scope, o.quiet
	if start, ok := in.Event.(Start); ok {
		start.Disk = g.Disk(start.Disk)
		in.Event = start
	}
	o.scope, o.quiet, o.rename = g.Scope, g.Quiet, g.Rename
	node.Step(*in, o)
	stays = o.stayed
	o.scope, o.quiet, o.rename, o.stayed = scope, quiet, nil, false
	return o.effects[first:], stays
}

// Compact removes the effects whose Kind is 0.
func (o *Out) Compact() {
	o.effects = slices.DeleteFunc(o.effects, func(e Effect) bool { return e.Kind == 0 })
}

// A Worker is a node that processes jobs that others have sent, as a queue's consumer does. Job says which job a timer of [Out.Work]
// stands for. A host may then do the work in its own way, and deliver the timer when it is done.
type Worker interface {
	Job(timer any) (key, value string, ok bool)
}

// A Relay is a node that passes requests on, as a proxy does. Downstream returns the sender and ID of the request for which it has sent
// the request with the given ID, and which it has not yet answered.
type Relay interface {
	Downstream(request int) (from NodeID, id int)
}
