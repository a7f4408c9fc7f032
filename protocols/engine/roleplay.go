package engine

// A Roleplay lets people play a protocol's nodes through a few staged rounds. Package roleplay runs it.
type Roleplay struct {
	// Guarantee is what the players try to keep, in one sentence: "A transfer commits at every participant or at none."
	Guarantee string
	// Seats are the nodes that people play, in the order in which players fill them. The first is the seat of someone who plays alone.
	Seats []Seat
	// Rounds are the normal case, a fault that tempts an unsafe choice, and a surprise.
	Rounds []Round

	// Knows describes a seat's node. It gets nothing but that node, so it can't reveal more than the node knows. It is also called in
	// the middle of a step, from Out.Decide.
	Knows func(n Node, s *Sheet)
	// Says words a message, timer or command, as the node of a seat sees it. For a message that the node sends, peer is its receiver;
	// for one that it receives, its sender.
	Says func(self, peer NodeID, event any) Wording
	// Outcome says how a round ended, in one or two sentences that are true whatever the players chose.
	Outcome func(s *Snapshot) string
	// Labels head the debrief of a violation: the first whose invariant is violated. Without one, it is the invariant's name and "violated".
	Labels []ViolationLabel
	// Checks cover the ways to break the Guarantee that the protocol's invariants miss or waive.
	Checks []RoundCheck
}

// A RoundCheck is an invariant of a Roleplay's rounds. If it ever fails, the round goes on, but counts as a violation.
type RoundCheck struct {
	Name, Title string // as in [Invariant]; a check that extends an invariant has its name
	// New returns the check for one run. It is called after every step, sees a crashed node as it last was, and may remember what it saw.
	New func() func(g *Global) error
}

// A ViolationLabel says in a few words that an invariant is violated: "Charged twice".
type ViolationLabel struct{ Invariant, Text string }

// A Seat is a node that a person can play.
type Seat struct {
	Node NodeID
	Name string // what sentences call it: "n2", "Payment"
	Role string // completes "You are": "participant n2"
	Job  string // what it does, in one sentence to its player
}

// A Round is a staged scenario.
type Round struct {
	Title string // gives nothing away: "A lost decision" would
	Intro string // what all players know at the start, in one or two sentences

	// Scenario returns one of the round's variants, from 0 to Variants−1. Its lines play whatever the players choose: an impossible
	// action is skipped, and a goal that is missed is waited for up to its limit. It has no branches, and names no message by number.
	Scenario func(variant int) string
	Variants int // 0 counts as 1
}

// A Sheet shows a node's data to its player.
type Sheet struct {
	Lines []*Line // each has a Name, Chips and a Note, as in [Card.Rows]

	// The footer is a band under the lines, as in [Card.Footer].
	Footer, FooterNote string
	FooterMark         Mark
	FooterIcon         Icon

	// Status and Brief sum the node up after a round, in at most 14 characters each: "aborted", "alice $100".
	Status, Brief string
}

// Line adds a line.
func (s *Sheet) Line(name string) *Line {
	l := &Line{Name: Plain(name)}
	s.Lines = append(s.Lines, l)
	return l
}

// A Wording is an entry in a player's list of messages. The zero value leaves an event out.
type Wording struct {
	Head string // bold: "Prepare t1"
	Text string // "take $20 from alice"
	// Key puts what the node then does into the debrief's account of the round. Decisions, faults and chapters are there anyway.
	Key bool
	// Routine leaves a message out, such as a heartbeat, except where its receiver has a note about it. It then counts as Key.
	Routine bool
}
