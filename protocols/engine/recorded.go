package engine

import "strings"

// Recorded describes a protocol that plays a recording of real code: see package recorded. Its run is fixed, and its verdict is known
// from the start. Its texts already name the hosts, and are shown as they are.
type Recorded struct {
	// Open returns the protocol that plays a recording. Its errors are of type *ProgramError.
	Open func(text string) (*Protocol, error)
	// Source is the recording's text. It is empty, like all that follows, in the protocol that stands for all recordings.
	Source string
	// Hosts are the names of the nodes, in order.
	Hosts []string
	Seed  uint64
	End   Time

	// Verdict is Degraded if the run was aborted or checked nothing.
	Verdict Verdict
	// Result has the verdict's title as its Name, and its Text. It has happened only if one event shows it.
	Result Moment
	// Detail has further lines, such as a stack trace.
	Detail string
	Checks []RecordedCheck
	// Chapters have a title as their Text, and the verb of a fault as their Name.
	Chapters []Moment

	// Tape is the *sim.Tape that has the run's events.
	Tape any
}

// A RecordedCheck is the result of one check of a whole recording.
type RecordedCheck struct {
	Name, Title, Says string
	Verdict           Verdict
	Event             int64 // that violates it, or 0
	Ops               []int // the IDs of the operations that show the violation
}

// HostLetter is the letter of a recording's nodes. [Plain] escapes it, so no recorded text can be mistaken for a node ID.
const HostLetter = '\x01'

// Display replaces the node IDs in a text with the names of a system's machines or a recording's hosts. p may be nil.
func (p *Protocol) Display(text string) string {
	switch {
	case p == nil:
		return text
	case p.Recorded == nil:
		return p.System.Display(text)
	case strings.IndexByte(text, HostLetter) < 0:
		return text
	}
	return withNames(text, HostLetter, p.Recorded.Hosts)
}
