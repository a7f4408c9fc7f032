package answerkey

import "fmt"

// A replay takes at most SlicesMax steps of SliceEvents events.
const (
	SliceEvents = 2000
	SlicesMax   = 5000
)

// A Replayer runs an attempt at a challenge, with challenge.Challenge.JudgeAttempt. An error is never the attempt's fault.
type Replayer func(it *Item, actions string) (ReplayResult, error)

// A ReplayEnd says how the replay of an attempt ended.
type ReplayEnd string

const (
	Reached    ReplayEnd = "reached"
	Missed     ReplayEnd = "missed"
	Refused    ReplayEnd = "refused" // the actions can't be read, or the rules forbid one
	EventLimit ReplayEnd = "event-limit"
	CutOff     ReplayEnd = "cut-off" // its worker crashed or hung, which can also be the device's fault
)

// A ReplayResult is what the replay of an attempt showed.
type ReplayResult struct {
	End  ReplayEnd `json:"end"`
	Why  string    `json:"why,omitempty"`  // it missed or was refused
	Seed int       `json:"seed,omitempty"` // the hidden seed on which it missed, from 1; 0 for the scenario's own
	Run  string    `json:"run,omitempty"`  // a scenario on the command line, and a link in the browser
}

// score grades an attempt at a challenge.
func (r ReplayResult) score() Result {
	result := Result{Passed: r.End == Reached, Replay: r.Run, CutOff: r.End == CutOff}
	switch {
	case r.End == Reached:
		result.Text = "The replay reaches the goal."
	case r.End == Refused:
		result.Text = "The attempt can’t be replayed: " + r.Why
	case r.End == EventLimit:
		result.Text = "The replay was stopped at the event limit."
	case r.End == CutOff:
		result.Text = "The replay crashed or took too long."
	case r.Seed > 0:
		result.Text = fmt.Sprintf("The replay misses the goal on hidden seed %d: %s", r.Seed, r.Why)
	default:
		result.Text = "The replay misses the goal: " + r.Why
	}
	return result
}
