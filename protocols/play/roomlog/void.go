package roomlog

import "quorumlab/protocols/engine/say"

// A Reason says why an entry has no effect.
type Reason string

// The reasons.
const (
	Duplicate Reason = "duplicate" // its author's counter had come as far, or the server had said it already
	NoRight   Reason = "no right"
	Stale     Reason = "stale" // the room had moved on
	Limit     Reason = "limit"
	Malformed Reason = "malformed" // so is a kind of a later version
	Taken     Reason = "taken"     // the name is somebody else's
)

// A Void says that an entry has no effect, and why. The zero value says that it has one.
type Void struct {
	Reason Reason
	Say    string // a sentence for its author
}

func void(why Reason, format string, args ...any) Void {
	return Void{why, say.Sprintf(format, args...)}
}

// malformed is the verdict on what a parser has refused.
func malformed(err error) Void { return void(Malformed, "Invalid input: %v.", err) }
