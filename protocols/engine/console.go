package engine

// A Console is a client's terminal, such as a psql session: a transcript, and a prompt at which the reader types. Like a card, it is
// part of every scene of a run.
type Console struct {
	Node  NodeID
	Title string // "Session c1"
	Note  string // follows the title: "T2, repeatable read"
	Ink   int    // as in a card

	// Lines is the end of the transcript, oldest first.
	Lines []ConsoleLine

	// Prompt precedes what the reader types: "postgres=*#".
	Prompt string
	// Busy is set while the client can't take input, and says why: "waiting for T1's lock on alice".
	Busy string
	// Action is the start of the action line for typed input. The page appends the input, quoted as one word: "command c1 sql".
	Action string

	// Queued are statements that the client has been given and has not run yet. The action line Next runs the first.
	Queued []string
	Next   string
	// Examples are inputs that the reader can pick instead of typing.
	Examples []string
}

// A ConsoleLine is one line of a transcript.
type ConsoleLine struct {
	Prompt string // set if the line is an input
	Text   string
	Error  bool
}

// Console adds a client's console.
func (s *Scene) Console(id NodeID, title string) *Console {
	c := &Console{Node: id, Title: title}
	s.Consoles = append(s.Consoles, c)
	return c
}
