package check

// The kinds of finding that are about how many requests succeeded, and so depend on the length of a run.
const (
	NeverSucceeds = "request never succeeds"
	Unavailable   = "availability too low"
)
