package roomlog

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/challenge"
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

	// Start is the scenario of a self-contained challenge, whose attempts don't depend on Branch, At or Upto. Otherwise it is empty.
	Start string
}

// Challenges are all that have been set, in their order.
func (r *Room) Challenges() []Challenge { return slices.Clip(r.challenges) }

// Attempt is how an attempt at a challenge begins: a scenario that leads there, and, without its acts, the branch entry that shows
// the attempt to all. It begins at that entry's position, when everything of the challenge's moment has happened.
// A self-contained challenge begins where its rules say, and no branch entry can show it.
func (r *Room) Attempt(c int) (*scenario.Script, *Entry, error) {
	x := &r.challenges[c-1]
	e := &Entry{Is: "branch", From: x.Branch, At: &sim.Position{At: x.At.At + 1}, Upto: x.Upto}
	if x.Start != "" {
		s, err := r.parse(x.Start)
		if err != nil {
			return nil, nil, err
		}
		s.Head = nil // its description may give the solution away
		x.Rules, err = challenge.Parse(s.Cluster.Protocol, x.Text)
		return s, e, err
	}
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
	text, start := e.rules(), ""
	if r.playing() && e.SelfContained() {
		text, start = strings.Join(e.Rules, "\n"), e.Scenario
	}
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
	r.challenges = append(r.challenges, Challenge{r.n, upto, e.From, *e.At, text, rules, start})
	return Void{}
}

// SelfContained reports whether the entry is a challenge with its own scenario and rules. Such an entry has no goal, so that engines
// which don't know those members can't begin an attempt, and never judge one by fewer rules.
func (e *Entry) SelfContained() bool { return e.Is == "challenge" && e.Goal == "" && e.Scenario != "" }

// checkChallenge checks a challenge entry for a branch whose scenario is shown.
func (r *Room) checkChallenge(shown *scenario.Script, e *Entry) error {
	for _, text := range slices.Concat([]string{e.Text}, e.Options, e.View) {
		if !visible(text, r.version) {
			return say.Errorf("a challenge's description can't contain invisible characters")
		}
	}
	if !e.SelfContained() {
		_, err := challenge.Parse(shown.Cluster.Protocol, e.rules())
		return err
	}
	start, err := r.parse(e.Scenario)
	if err != nil {
		return err
	}
	p := start.Cluster.Protocol
	if p.Name != shown.Cluster.Protocol.Name { // pages run attempts with the module of the scenario shown
		return say.Errorf("this challenge is for %s, but the room shows %s", p.Title, shown.Cluster.Protocol.Title)
	}
	_, err = challenge.Parse(p, strings.Join(e.Rules, "\n"))
	return err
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
