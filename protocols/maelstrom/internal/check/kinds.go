package check

// The kinds of finding that are about something not happening, and so depend on the length of a run.
const (
	NeverSucceeds = "request never succeeds"
	Unavailable   = "availability too low"
	NotReplicated = "writes not replicated"
)
