package roleplay

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

// In one round a seat is asked at most questionsMax questions, and about one decision and subject at most repeatsMax times.
const (
	questionsMax = 6
	repeatsMax   = 2
)

// A Deal is one round at one table so far.
type Deal struct {
	Round   int    // from 0
	Seed    uint64 // selects the round's variant
	Players []Player
	Answers []Answer // in the order of their questions
}

// A Player is a person in a seat.
type Player struct {
	Seat  int // an index in [engine.Roleplay.Seats]
	After int // the number of answers that must be given before they are asked: 0 unless they joined during the round
}

// An Answer settles a question. If its option is empty, or was not offered, the protocol decides.
type Answer struct {
	Q      int
	Option string
}

// A Turn is a question for a seat.
type Turn struct {
	*engine.Question
	Q    int // its number among the questions of all seats, from 0
	Seat int
}

// A Game is a round as far as its deal takes it.
type Game struct {
	protocol *engine.Protocol
	deal     Deal
	script   *scenario.Script
	run      *run
}

// Play runs a round up to the first question that a player has to answer, or to its end.
func Play(p *engine.Protocol, d Deal) (*Game, error) {
	r := p.Roleplay
	if r == nil {
		return nil, say.Errorf("%s has no nodes to play", p.Name)
	}
	if d.Round < 0 || d.Round >= len(r.Rounds) {
		return nil, say.Errorf("%s has rounds 0 to %d, not %d", p.Name, len(r.Rounds)-1, d.Round)
	}
	asks := make([]bool, len(r.Seats))
	for _, player := range d.Players {
		if player.Seat < 0 || player.Seat >= len(asks) {
			return nil, say.Errorf("%s has seats 0 to %d, not %d", p.Name, len(asks)-1, player.Seat)
		}
		asks[player.Seat] = player.After <= len(d.Answers)
	}
	for i, a := range d.Answers {
		if a.Q < 0 || i > 0 && a.Q <= d.Answers[i-1].Q {
			return nil, say.Errorf("the answer to question %d is out of order", a.Q)
		}
	}
	round := &r.Rounds[d.Round]
	script, err := scenario.Parse(round.Scenario(int(d.Seed%uint64(max(round.Variants, 1)))), func(string) *engine.Protocol { return p })
	if err != nil {
		return nil, err
	}
	g, next := &Game{protocol: p, deal: d, script: script}, 0
	g.run, err = perform(script, func(c *choice) (waits bool) {
		if next == len(d.Answers) {
			return asks[c.Seat]
		}
		if a := d.Answers[next]; a.Q == c.Q {
			c.answer, c.picked = next, c.Offered(a.Option)
			next++
		}
		return false
	})
	if err != nil {
		return nil, err
	}
	return g, nil
}

// Turn returns the question that the table waits for, or nil if the round is over.
func (g *Game) Turn() *Turn {
	if g.run.open == nil {
		return nil
	}
	return &g.run.open.Turn
}

// Check returns why an answer for a seat does not settle the open question, or nil.
func (g *Game) Check(seat int, a Answer) error {
	t := g.Turn()
	switch {
	case t == nil:
		return say.Errorf("the round is over")
	case a.Q != t.Q || seat != t.Seat:
		return say.Errorf("question %d for seat %d is not the open one", a.Q, seat)
	case a.Option != "" && t.Offered(a.Option) == nil:
		var options []string
		for _, o := range t.Offers {
			options = append(options, o.Option)
		}
		return say.Errorf("unknown option %q; expected one of %s", a.Option, strings.Join(options, ", "))
	}
	return nil
}

func (g *Game) seats() []engine.Seat { return g.protocol.Roleplay.Seats }
