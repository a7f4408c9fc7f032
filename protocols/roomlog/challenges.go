package roomlog

import (
	"slices"
	"strconv"

	"quorumlab/protocols/challenge"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A Challenge is something that everyone tries, each in a run of his own that begins at a moment of a branch.
type Challenge struct {
	N      int // its entry
	Upto   int // the last entry whose acts lead to it
	Branch int
	At     sim.Position
	Text   string           // of the rules
	Rules  *challenge.Rules // from PlayingVersion on, nil until an attempt has begun
}

// Challenges are all that have been set, in their order.
func (r *Room) Challenges() []Challenge { return slices.Clip(r.challenges) }

// Attempt is how an attempt at a challenge begins: a scenario that leads there, and, without its acts, the branch entry that shows
// the attempt to all. It begins at that entry's position, when everything of the challenge's moment has happened.
func (r *Room) Attempt(c int) (*scenario.Script, *Entry, error) {
	x := &r.challenges[c-1]
	e := &Entry{Is: "branch", From: x.Branch, At: &sim.Position{At: x.At.At + 1}, Upto: x.Upto}
	t, err := r.take(e.From, *e.At, e.Upto)
	if err != nil {
		return nil, nil, err
	}
	s := r.Scenario(x.Branch)
	if x.Rules == nil {
		x.Rules, err = challenge.Parse(s.Cluster.Protocol, x.Text)
	}
	t.Name = scenario.Main
	return s.Recorded([]scenario.Take{t}), e, err
}

// challenge reads the rules; attempts are no entries, and are judged where they are run.
func (r *Room) challenge(e *Entry) Void {
	if e.From < 0 || e.From >= len(r.branches) || !r.onBranch(e.At) || !visible(e.Goal, r.version) || !visible(e.Allow, r.version) {
		return void(Malformed, "A challenge needs a valid branch, start time, goal and list of allowed actions.")
	}
	if len(r.challenges) == ChallengesMax {
		return void(Limit, "This room has reached its limit of %d challenges.", ChallengesMax)
	}
	text := e.rules()
	var rules *challenge.Rules
	if !r.playing() {
		var err error
		p := r.Scenario(e.From).Cluster.Protocol
		if rules, err = challenge.Parse(p, text); err == nil && allowsDecide(p, rules) {
			err = errDecide
		}
		if err != nil {
			return malformed(err)
		}
	}
	upto := r.n
	if e.Upto > 0 {
		upto = min(e.Upto, r.n)
	}
	r.challenges = append(r.challenges, Challenge{r.n, upto, e.From, *e.At, text, rules})
	return Void{}
}

// rules returns the text of a challenge entry's rules.
func (e *Entry) rules() string {
	text := "goal " + e.Goal
	if e.Allow != "" {
		text += "\nbudget " + e.Allow
	}
	if e.Limit != 0 {
		text += "\nactions " + strconv.Itoa(e.Limit)
	}
	return text
}
