package engine

import "slices"

// A Decision is a point at which a person may choose in place of the protocol. See [Out.Decide].
type Decision struct {
	Name    string // one word: "vote"
	Help    string // when it arises, and what its subject is
	Options []Option
}

// An Option is one way to make a decision.
type Option struct {
	Name string // one word: "yes"
	// Waives names invariants that only restate the rule that the option breaks. Once someone picks it against the protocol, their
	// violation no longer ends the run, which goes on to show the damage.
	Waives []string
}

// Option returns the option with a name, or nil.
func (d *Decision) Option(name string) *Option {
	for i := range d.Options {
		if d.Options[i].Name == name {
			return &d.Options[i]
		}
	}
	return nil
}

// OptionNames returns the names of the options, in order.
func (d *Decision) OptionNames() (names []string) {
	for _, o := range d.Options {
		names = append(names, o.Name)
	}
	return names
}

// A Ruling settles a node's next decision of that name. An empty About matches any subject.
type Ruling struct{ Decision, Option, About string }

// A Question is one occurrence of a decision, in the words in which a player is asked.
type Question struct {
	Decision *Decision
	About    string // its subject: "t1"
	Own      string // the option that the protocol picks
	Text     string // "" if the decision is routine, and nobody is asked
	Offers   []*Offer
}

// An Offer is an option that a question presents. Label and Detail must not give away whether it is safe.
type Offer struct {
	Option string
	Label  string // on the button: "Abort alone"
	Detail string // under it: what the node will do

	// Did is set if the option breaks one of the protocol's safety rules here. It completes "You" and "n2": "aborted alone after
	// voting yes".
	Did string
	// Lesson is shown after the round. For an unsafe option it says why the rule exists; for a safe one, what the choice costs.
	Lesson string
}

// Ask words the question. It may use only what the node knows. % is as in [Out.Note].
func (q *Question) Ask(format string, args ...any) { q.Text = Sprint(format, args...) }

// Offer adds an option, with its label and what the node will do. The protocol's own choice must be among those offered.
func (q *Question) Offer(option, label, format string, args ...any) *Offer {
	o := &Offer{Option: option, Label: label, Detail: Sprint(format, args...)}
	q.Offers = append(q.Offers, o)
	return o
}

// Offered returns the offer for an option, or nil.
func (q *Question) Offered(option string) *Offer {
	for _, o := range q.Offers {
		if o.Option == option {
			return o
		}
	}
	return nil
}

// Unsafe marks an option that breaks a safety rule here, whether or not harm follows. did is as in [Offer], and rule explains why
// the protocol forbids it. It must be true in every run, so it can't say what the other nodes did.
func (o *Offer) Unsafe(did, rule string) { o.Did, o.Lesson = did, rule }

// Costs says what a safe option gives up, such as progress.
func (o *Offer) Costs(lesson string) { o.Lesson = lesson }

// An Override is a decision that was made against the protocol's own choice.
type Override struct {
	Decision *Decision
	Ruling
}

// deciding is the part of an Out that deals with decisions.
type deciding struct {
	declared  []Decision
	rulings   []Ruling
	ask       func(*Question) string
	overrides []Override
}

// Decides reports whether anyone may decide for the node in this step. If not, Decide returns the protocol's choice, so a hot path
// can skip formatting its subject.
func (o *Out) Decides() bool { return o.deciding != nil && o.scope == "" }

// Decide returns own, the protocol's choice, unless a person has picked another of the decision's options. The node must be able to
// carry out any of them. about is the subject, as one word. Decide draws no random number and has no effect, so it changes no run
// in which nobody decides.
//
// word is called only if someone plays the node. It leaves the question empty where the decision is routine, and must change
// nothing else. A decision that the run's protocol does not declare, such as one of an embedded engine, is always the protocol's.
func (o *Out) Decide(d Decision, about, own string, word func(*Question)) string {
	if !o.Decides() {
		return own
	}
	s, chosen := o.deciding, own
	at := slices.IndexFunc(s.declared, func(declared Decision) bool { return declared.Name == d.Name && declared.Help == d.Help })
	if at < 0 {
		return own
	}
	if i := slices.IndexFunc(s.rulings, func(r Ruling) bool { return r.Decision == d.Name && (r.About == "" || r.About == about) }); i >= 0 {
		chosen, s.rulings = s.rulings[i].Option, slices.Concat(s.rulings[:i], s.rulings[i+1:])
	} else if s.ask != nil {
		q := &Question{Decision: &s.declared[at], About: about, Own: own}
		word(q)
		chosen = s.ask(q)
	}
	if chosen != own {
		s.overrides = append(s.overrides, Override{&s.declared[at], Ruling{d.Name, chosen, about}})
	}
	return chosen
}

// Delegate lets others make a protocol's decisions until the next Begin: first the rulings, and then ask, unless that is nil.
func (o *Out) Delegate(p *Protocol, rulings []Ruling, ask func(*Question) string) {
	o.deciding = &deciding{declared: p.Decisions, rulings: rulings, ask: ask}
}

// Delegated returns the rulings that the step did not use, and the decisions that went against the protocol.
func (o *Out) Delegated() (left []Ruling, overrides []Override) {
	return o.deciding.rulings, o.deciding.overrides
}
