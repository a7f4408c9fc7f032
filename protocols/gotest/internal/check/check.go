// Package check tests a run's events against the rules of Raft, and explains the first step that breaks one. The rules come from
// Figures 2, 3 and 13 in "In Search of an Understandable Consensus Algorithm (Extended Version)" by Ongaro and Ousterhout.
//
// The state in the events was found by guessing at a student's names, and may be misread. So each finding lists the readings that it
// rests on, each reading is compared with what the code returns and sends, and a finding counts only if the whole run bears them out.
// Where a rule allows a lenient and a strict test, this package takes the lenient one: a false alarm costs a student hours.
package check

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A Finding is a step that breaks a rule.
type Finding struct {
	Rule
	Moment
	Text  string // the facts, without a period
	Hint  string
	Place string
	Why   []Citation // in order

	needs []reading
}

// A Moment is an event. The zero Moment is none.
type Moment struct {
	Event int // its number
	At    time.Duration
}

// A Citation is a sentence about an event.
type Citation struct {
	Moment
	Text string
}

// A Checker follows one run.
type Checker struct {
	now      Moment
	servers  []*server // by ID; the first is the test's clerks
	calls    []call    // by ID
	evidence [readings]evidence
	findings []*Finding // the first of each kind

	failed     bool // the course's test has
	saves      bool // some server has saved its state
	replicates bool // some entry has been copied
	appends    bool // some AppendEntries request has been recognized

	jumps      []jump
	misapplied *Finding // it counts only if the course's test fails

	// These are signs of code that has no hook.
	missedMake, missedSave bool
}

// A call is one RPC.
type call struct {
	from, to                          *server
	rpc                               event.RPC
	name                              string
	sent, received, replied, returned Moment
	success, refusal                  bool // neither, if the reply does not say
	replyTerm                         int
	candidate, voter                  logEnd // of a RequestVote's sender, and of its receiver before the handler ran
}

// New returns a checker that has seen no event.
func New() *Checker { return &Checker{servers: []*server{{name: "clerk"}}, calls: []call{{}}} }

// Step takes the next event.
func (c *Checker) Step(number int, e *event.Event) {
	c.now = Moment{number, e.At}
	if e.Kind == event.Named {
		c.servers = append(c.servers, &server{name: c.newName(e.Text)})
	}
	if e.Host == event.Gone {
		return
	}
	s := c.servers[e.Host]
	if e.Kind == event.Sent {
		c.calls = append(c.calls, call{from: s, to: c.servers[e.Peer], rpc: e.RPC, name: MethodName(e.Text), sent: c.now})
	}
	if s.group != nil && s.group.killed && e.Kind != event.Made {
		return
	}
	switch e.Kind {
	case event.Failed, event.Exited, event.TimedOut:
		if !e.OK && !c.failed {
			c.failed = true
			c.explainFailure()
		}
	case event.Printed:
		c.printed(e)
	case event.Applied:
		c.applied(s, e)
	case event.Awaited:
		s.awaited = true
	case event.Killed:
		s.group.killed = true
	case event.Made:
		c.made(s, e)
	case event.Crashed:
		s.crash(c.now)
	case event.Sent:
		c.sent(s, e.Call)
	case event.Received:
		c.calls[e.Call].received, c.calls[e.Call].voter = c.now, s.logEnd()
		s.hear(e.Call, c.now, c.calls[e.Call].rpc.Term)
	case event.Replied:
		c.replied(s, e.Call, e.RPC)
	case event.Returned:
		c.returned(s, e)
	case event.Changed:
		if r := &c.calls[e.Call]; r.to == s && r.received.Event != 0 && r.replied.Event == 0 { // others may have arrived while it waited
			s.hear(e.Call, c.now, event.Unknown)
		}
		c.changed(s, &e.State)
	case event.Saved:
		c.saves = true
		s.save(&e.State, c.now)
	case event.Accepted:
		c.accepted(s, e)
	case event.Reported:
		c.evidence[termReading].add(s.term == e.Entry.Term)
		s.group.elected = s.group.elected || e.OK
	}
}

// MethodName returns "RequestVote" for "Raft.RequestVote".
func MethodName(method string) string { return method[strings.LastIndex(method, ".")+1:] }

// Name returns a host's name, which is valid in a recording.
func (c *Checker) Name(host int) string { return c.servers[host].name }

// newName shortens the names of a lone group's servers, 2 and server-0-2, to s2.
func (c *Checker) newName(given string) string {
	name := strings.Map(func(r rune) rune {
		if r < 128 && strings.ContainsRune("abcdefghijklmnopqrstuvwxyz0123456789-", r) {
			return r
		}
		return '-'
	}, strings.ToLower(strings.TrimPrefix(given, "server-0-")))
	if name = name[:min(len(name), 40)]; name < "a" {
		name = "s" + name
	}
	if name == "test" || slices.ContainsFunc(c.servers, func(s *server) bool { return s.name == name }) {
		name = fmt.Sprintf("%s.%d", name, len(c.servers))
	}
	return name
}

func (c *Checker) sent(s *server, id int) {
	switch rpc := c.calls[id].rpc; {
	case rpc.Method == event.Other:
	case s.group == nil:
		c.missedMake = true
	case rpc.Term == event.Unknown:
		c.evidence[voteRPCReading].add(false)
	case rpc.Method == event.RequestVote:
		c.campaigns(s, id)
	default:
		c.leads(s, id)
		c.weighEntries(s, rpc)
		c.appends = c.appends || rpc.Method == event.AppendEntries
	}
}

func (c *Checker) replied(s *server, id int, reply event.RPC) {
	r := &c.calls[id]
	r.replied, r.success, r.refusal, r.replyTerm = c.now, reply.Success == 1, reply.Success == 0, reply.Term
	switch {
	case s.group == nil || s.group != r.from.group:
	case r.rpc.Method == event.RequestVote:
		c.answersVote(s, r, reply)
	case r.rpc.Method == event.AppendEntries:
		c.answersAppend(s, r, reply)
	}
}

func (c *Checker) returned(s *server, e *event.Event) {
	if r := &c.calls[e.Call]; e.OK {
		r.returned = c.now
		s.hear(e.Call, c.now, event.Unknown)
	}
}

// report notes a finding at the present event, unless one of its kind is known. It returns the finding for the caller to explain.
func (c *Checker) report(rule Rule, needs ...reading) (f *Finding, first bool) {
	if slices.ContainsFunc(c.findings, func(f *Finding) bool { return f.Kind == rule.Kind }) {
		return nil, false
	}
	f = &Finding{Rule: rule, Moment: c.now, needs: needs}
	c.findings = append(c.findings, f)
	return f, true
}

func (f *Finding) say(format string, args ...any) { f.Text = fmt.Sprintf(format, args...) }

// cite adds a step to Why, if it happened. Sentences about the same event are joined.
func (f *Finding) cite(m Moment, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	switch i, found := slices.BinarySearchFunc(f.Why, m.Event, func(c Citation, number int) int { return c.Event - number }); {
	case m.Event == 0:
	case found:
		f.Why[i].Text += " " + text
	default:
		f.Why = slices.Insert(f.Why, i, Citation{m, text})
	}
}

// advise sets the hint, after a sentence about a line if that is known. what completes "raft.go:12 …".
func (f *Finding) advise(place, what, hint string) {
	f.Place, _, _ = strings.Cut(place, ",")
	if f.Hint = hint; place != "" {
		f.Hint = place + " " + what + ". " + hint
	}
}

// First returns the first wrong step that the run bears out, or nil. It is called after the last event.
func (c *Checker) First(coursePassed bool) *Finding {
	for _, f := range c.findings {
		if !slices.ContainsFunc(f.needs, func(r reading) bool { return !c.trusts(r, coursePassed) }) {
			return f
		}
	}
	return nil
}
