package engine

// A Verdict says how a cluster is doing. A greater one is worse.
type Verdict uint8

// The verdicts.
const (
	Good     Verdict = iota // safe, and making progress: green
	Degraded                // safe, but blocked, unavailable, slow or out of date: amber
	Broken                  // data is lost or wrong, or an invariant is violated: red
)

// String returns "good", "degraded" or "broken".
func (v Verdict) String() string { return [...]string{"good", "degraded", "broken"}[min(v, Broken)] }

// An Answer is what a run shows about its protocol's question, at one moment: counters for the scoreboard, and a verdict with its
// reasons for the end card. [Protocol.Answer] fills it from the embedded Snapshot, for any run of the protocol and after any event.
//
// Texts are formatted as in [Out.Note], except that a Duration or a Time is rounded for prose.
//
// An engine cannot hide harm. A lost or duplicated write or a violated invariant makes the run Broken, and a stale read at least
// Degraded, or Broken where linearizability is guaranteed. If the engine's verdict is better than that, or it draws no conclusion, the
// page describes the run in general terms.
type Answer struct {
	Snapshot

	// Counters are the three to five figures that matter. Every answer of a run has the same ones, in the same order. Harm that none of
	// them counts gets a further counter when it occurs.
	Counters []*Counter

	Verdict Verdict
	Label   string // the verdict in one or two words: "Blocked"
	Title   string // answers the question in one sentence of at most 70 characters
	Detail  string // one or two more sentences
	Why     []Reason

	// Citations are the sentences that say what they claim, with [Statement.Citing].
	Citations []Citation

	// AtRisk marks a Degraded run that keeps serving only by acknowledging writes that have a single copy. The table of incidents counts
	// it apart from runs that wait, which are safer.
	AtRisk bool

	// Fixes are changes to the cluster line that address this very outcome, best first: "pre-vote=true". The page tries them before
	// [Sandbox.Fixes], also after a good verdict, and offers the first that reruns confirm.
	Fixes []string
}

// A Counter is one figure on the scoreboard.
type Counter struct {
	Name    string  // at most 20 characters
	Value   string  // at most 10 characters
	Note    string  // follows the value: "of 3 participants"
	Verdict Verdict // colors it
	Start   Moment  // see [Answer.CountSince]

	// Harm is the name of the goal whose count this is, such as "lost-writes". The page then fills in the other fields.
	Harm string
}

// A Reason is one step of the mechanism that leads to a verdict. An answer has up to four, and need not say which fault is to blame:
// the page reruns the run without each one, and adds the faults and repairs that the verdict and its label need.
//
// A reason at a fault's own event replaces the page's words for that fault, so it must say what the fault is. The page leaves it out if
// the outcome does not need the fault.
type Reason struct {
	Moment Moment
	Text   string // one sentence in the present tense; if empty, the page describes the action at that moment
	Pins   []End  // where the stage shows the step's number
}

// Count adds a counter.
func (a *Answer) Count(name, format string, args ...any) *Counter {
	c := &Counter{Name: name, Value: prose(format, args)}
	a.Counters = append(a.Counters, c)
	return c
}

// CountSince adds a counter for the time since a moment. The page advances it with its clock, also between events.
func (a *Answer) CountSince(name string, start Moment) *Counter {
	c := a.Count(name, "%", a.Since(start))
	c.Start = start
	return c
}

// CountLost adds a counter for the audit's lost writes. It names the first few, and is red if there are any.
func (a *Answer) CountLost(name string) { a.Count(name, "").Harm = "lost-writes" }

// CountDuplicated is like CountLost, for duplicate writes.
func (a *Answer) CountDuplicated(name string) { a.Count(name, "").Harm = "duplicate-writes" }

// CountStale is like CountLost, for stale reads. It is amber if there are any.
func (a *Answer) CountStale(name string) { a.Count(name, "").Harm = "stale-reads" }

// Noting sets the counter's note.
func (c *Counter) Noting(format string, args ...any) *Counter {
	c.Note = prose(format, args)
	return c
}

// When gives the counter a verdict if a condition holds.
func (c *Counter) When(holds bool, v Verdict) *Counter {
	if holds {
		c.Verdict = max(c.Verdict, v)
	}
	return c
}

// Conclude sets the verdict, its label and the title.
func (a *Answer) Conclude(v Verdict, label, format string, args ...any) Statement {
	a.Verdict, a.Label, a.Title = v, label, prose(format, args)
	return Statement{a, a.Title}
}

// Explain adds a sentence to the detail.
func (a *Answer) Explain(format string, args ...any) Statement {
	if a.Detail != "" {
		a.Detail += " "
	}
	text := prose(format, args)
	a.Detail += text
	return Statement{a, text}
}

// Because adds a reason that is pinned on the stage at an end, or else at the moment's node. It does nothing if the moment has not
// happened. The page sorts the reasons by time.
func (a *Answer) Because(m Moment, pin End, format string, args ...any) Statement {
	if !m.Happened() {
		return Statement{}
	}
	r := Reason{Moment: m, Text: prose(format, args)}
	if pin == "" && m.Node != 0 {
		pin = At(m.Node)
	}
	if pin != "" {
		r.Pins = []End{pin}
	}
	a.Why = append(a.Why, r)
	return Statement{a, r.Text}
}

// BecauseOf adds an action as a reason, in the page's words: "n1 crashes." Like any [Reason], it is left out for a needless fault.
func (a *Answer) BecauseOf(action Moment) { a.Because(action, "", "") }

// Onset stands, in [Answer.Because], for the event at which the run's worst harm or violation first shows. It has no time and no node,
// because only the page searches for that event.
func (a *Answer) Onset() Moment {
	if len(a.Lost)+len(a.Duplicated)+len(a.Stale)+len(a.Violations) == 0 {
		return Moment{}
	}
	return Moment{Event: -1}
}

// AnswerOf runs a protocol's Answer on a snapshot. It returns nil if the protocol declares none.
func AnswerOf(p *Protocol, from *Snapshot) *Answer {
	if p.Answer == nil {
		return nil
	}
	a := &Answer{Snapshot: *from}
	p.Answer(a)
	return a
}

// prose is Sprint with rounded times.
func prose(format string, args []any) string {
	rounded := make([]any, len(args))
	for i, arg := range args {
		switch t := arg.(type) {
		case Duration:
			arg = t.Rounded()
		case Time:
			arg = Duration(t).Rounded()
		}
		rounded[i] = arg
	}
	return Sprint(format, rounded...)
}
