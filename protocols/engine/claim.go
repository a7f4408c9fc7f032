package engine

// A Claim is a fact that a sentence of an [Answer] states, with the events that show it. The page doesn't need claims. Tests check them
// against the run's trace, so that a sentence can't drift away from what happened.
type Claim struct {
	Kind   ClaimKind
	Denied bool // the sentence says the opposite

	At    Moment // the event that shows it, or at which it holds
	Since Moment // an earlier event, for the kinds that say so

	Op         OpID
	Node, Peer NodeID
	Item       string // what is committed, or the kind of message
	Index      int64  // a place in a log, or 0
}

// A ClaimKind says what a [Claim] states, and which of its fields are set.
type ClaimKind uint8

// The kinds of claims.
const (
	// ClaimsCommitted: by At, the write of Op, or else Item, is committed or chosen. That is at Index and known to Node, if those are set.
	ClaimsCommitted ClaimKind = iota + 1
	// ClaimsAcknowledged: by At, Op has succeeded.
	ClaimsAcknowledged
	// ClaimsResent: at Since and again at At, Node sends the same request. That goes to Peer and is of the kind Item, if those are set.
	ClaimsResent
	// ClaimsUnreachable: at At, Node and Peer can't exchange messages in both directions.
	ClaimsUnreachable
	// ClaimsSilent: after Since and up to At, Node handles no message from Peer, or none of the kind Item if that is set.
	ClaimsSilent
)

// Not returns the opposite claim.
func (c Claim) Not() Claim {
	c.Denied = !c.Denied
	return c
}

// A Citation is a sentence of an answer, and what it claims.
type Citation struct {
	Text   string
	Claims []Claim
}

// A Statement is a sentence that has just been added to an answer.
type Statement struct {
	answer *Answer // nil if the sentence was left out
	text   string
}

// Citing records what the sentence claims.
func (s Statement) Citing(claims ...Claim) {
	if s.answer != nil {
		s.answer.Citations = append(s.answer.Citations, Citation{s.text, claims})
	}
}
