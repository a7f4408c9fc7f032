package rumor

import "quorumlab/protocols/engine"

type (
	// Tell is the command that starts a rumor at a site.
	Tell struct{}
	// Told acknowledges Tell.
	Told struct{}

	// Push sends the rumor to a site.
	Push struct{}
	// Pull asks a site for its hot rumor. A site without one does not respond.
	Pull struct{}
	// News returns the rumor in response to a Pull.
	News struct{}
	// Seen tells the sender whether the recipient already knew the rumor.
	Seen struct{ Knew bool }

	// Heard is the fact that a site has been infected.
	Heard struct{}

	cycle struct{}
)

// Intent is Yes if the rumor was new to the recipient.
func (s Seen) Intent() engine.Intent {
	if s.Knew {
		return engine.No
	}
	return engine.Yes
}

// Label describes the feedback.
func (s Seen) Label() string {
	if s.Knew {
		return "already known"
	}
	return "new"
}
