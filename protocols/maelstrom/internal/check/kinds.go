package check

import "quorumlab/protocols/internal/trace"

// The kinds of finding that are about something not happening, and so depend on the length of a run.
const (
	NeverSucceeds  = "request never succeeds"
	NeverAnswers   = "node never answers"
	Unavailable    = "availability too low"
	WritesIgnored  = "writes never read"
	CommitsPrivate = "commits not shared"
)

const (
	nothingToCheck = "nothing to check"
	noFault        = "fault never injected"
)

// Idle reports whether a finding says only that its run happened not to exercise something, so that another seed can make up for it.
func Idle(f *trace.Finding) bool { return f.Kind == nothingToCheck || f.Kind == noFault }
