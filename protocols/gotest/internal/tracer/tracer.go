// Package tracer turns a run's events into a trace, which package record saves for the player.
package tracer

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"quorumlab/protocols/gotest/internal/check"
	"quorumlab/protocols/gotest/internal/guest/event"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// stepWindow is how long after a host's step its events still belong to it. The hooks delay a goroutine at a mutex by less.
const stepWindow = 500 * time.Microsecond

// testHost has the lines that the test itself prints.
const testHost = "test"

type tracer struct {
	run     *trace.Run
	checker *check.Checker // at the present event
	whole   *check.Checker // after the last
	now     time.Duration

	calls []call // by ID
	hosts map[int]*host
	network
}

// A call has an RPC's messages, and what is going to become of them.
type call struct {
	request, response  int
	received, answered bool
	ended              bool // Call returns, so a message that has not arrived is lost
}

type host struct {
	name        string
	started, up bool
	shown       []check.Field
	line        string // printed, and not yet ended
}

// Trace returns the run up to the event with the number last, and the citations as they apply to it. whole has seen all events.
func Trace(events []byte, whole *check.Checker, last int, why []check.Citation) (*trace.Run, []trace.Citation) {
	t := &tracer{run: &trace.Run{Workload: "raft", Virtual: true}, checker: check.New(), whole: whole, calls: foresee(events), hosts: map[int]*host{}}
	var citations []trace.Citation
	for number, e := range event.All(events) {
		if number > last {
			break
		}
		t.checker.Step(number, e)
		t.add(e)
		if len(why) > 0 && why[0].Event == number {
			citations = t.cite(citations, e, why[0].Text)
			why = why[1:]
		}
	}
	t.run.End = t.now
	slices.SortFunc(t.run.Nodes, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return t.run, citations
}

// foresee finds out which messages arrive.
func foresee(events []byte) []call {
	calls := []call{{}}
	for _, e := range event.All(events) {
		switch e.Kind {
		case event.Sent:
			calls = append(calls, call{})
		case event.Received:
			calls[e.Call].received = true
		case event.Returned:
			calls[e.Call].ended, calls[e.Call].answered = true, e.OK && e.Host != event.Gone
		}
	}
	return calls
}

func (t *tracer) host(id int) *host {
	if t.hosts[id] == nil {
		t.hosts[id] = &host{name: t.checker.Name(id)}
	}
	return t.hosts[id]
}

func (t *tracer) add(e *event.Event) {
	if e.At-t.now > 0 && e.Kind != event.Linked && e.Kind != event.Crashed && e.Kind != event.Started {
		t.showPartition()
	}
	if t.now = e.At; e.Host == event.Gone {
		return
	}
	switch h := t.host(e.Host); e.Kind {
	case event.Started:
		t.start(h)
	case event.Crashed:
		t.newStep(trace.Step{Kind: recording.Inject, Fault: fault("crash", h.name)})
		h.up, h.shown, h.line = false, nil, ""
	case event.Linked:
		t.link(e.Host, e.Peer, e.OK)
	case event.Sent:
		t.request(h, e)
	case event.Received:
		t.receive(h, t.calls[e.Call].request)
	case event.Replied:
		t.reply(h, e)
	case event.Returned:
		if c := t.calls[e.Call]; c.answered && c.response != 0 {
			t.receive(h, c.response)
		}
	case event.Stalled:
		if h.up {
			text := fmt.Sprintf("quorumlab pauses a goroutine for %.1f ms before its send at %s, as a busy machine might", float64(e.Index)/1000, e.Text)
			t.run.Logs = append(t.run.Logs, trace.Log{Step: t.step(h.name), Text: text})
		}
	case event.Printed:
		t.print(e)
	}
	if e.Kind == event.Changed || e.Kind == event.Sent || e.Kind == event.Replied {
		t.show(e.Host)
	}
}

func fault(verb string, hosts ...string) *recording.Fault {
	return &recording.Fault{Verb: verb, Groups: [][]string{hosts}}
}

func (t *tracer) start(h *host) {
	if h.started {
		t.newStep(trace.Step{Kind: recording.Inject, Host: h.name, Fault: fault("restart", h.name)})
	} else {
		t.declare(h.name, &t.run.Nodes)
		t.newStep(trace.Step{Kind: recording.Start, Host: h.name})
	}
	h.started, h.up = true, true
}

func (t *tracer) declare(name string, among *[]string) {
	if !slices.Contains(*among, name) {
		*among = append(*among, name)
	}
}

func (t *tracer) newStep(s trace.Step) int {
	t.loseUntilNow()
	s.At = t.now
	t.run.Steps = append(t.run.Steps, s)
	return len(t.run.Steps) - 1
}

// step returns the step that a host's event belongs to: its latest, or else a new one.
func (t *tracer) step(name string) int {
	if i := len(t.run.Steps) - 1; i >= 0 && t.run.Steps[i].Host == name && t.now-t.run.Steps[i].At < stepWindow {
		return i
	}
	return t.newStep(trace.Step{Kind: recording.Wake, Host: name})
}

func (t *tracer) show(id int) {
	h, fields := t.host(id), t.checker.Fields(id, t.whole)
	for _, f := range fields {
		if !slices.Contains(h.shown, f) {
			t.run.Shows = append(t.run.Shows, trace.Show{Step: t.step(h.name), Name: f.Name, Value: f.Value})
		}
	}
	h.shown = fields
}

var logTime = regexp.MustCompile(`^\d{4}/\d\d/\d\d \d\d:\d\d:\d\d(\.\d+)? `)

// WithoutTime removes the date that package log puts before a line. In virtual time, it is in 2009.
func WithoutTime(line string) string { return logTime.ReplaceAllString(line, "") }

// print adds whole lines. Those of package testing say nothing about the run.
func (t *tracer) print(e *event.Event) {
	h, name := t.host(e.Host), t.host(e.Host).name
	if e.Host == event.Test {
		name = testHost
	}
	whole, rest, ok := strings.CutLast(h.line+e.Text, "\n")
	if !ok {
		h.line = recording.Clip(whole, recording.TextMax)
		return
	}
	h.line = rest
	for line := range strings.SplitSeq(whole, "\n") {
		if line = WithoutTime(strings.TrimSpace(line)); line == "" || name == testHost && (strings.HasPrefix(line, "=== ") || line == "PASS") {
			continue
		}
		if name == testHost {
			t.declare(name, &t.run.Clients)
		}
		t.run.Logs = append(t.run.Logs, trace.Log{Step: t.step(name), Text: line})
	}
}

// cite adds a citation of an event that has just been added. Sentences about the same step become one citation.
func (t *tracer) cite(citations []trace.Citation, e *event.Event, text string) []trace.Citation {
	c := trace.Citation{Text: text}
	switch e.Kind {
	case event.Sent, event.Received:
		c.Message, c.Landed = t.calls[e.Call].request, e.Kind == event.Received
	case event.Replied, event.Returned:
		c.Message, c.Landed = t.calls[e.Call].response, e.Kind == event.Returned
	case event.Crashed:
		c.Step = len(t.run.Steps) - 1
	default:
		c.Step = t.step(t.host(e.Host).name)
	}
	if n := len(citations); n > 0 && c.Message == 0 && t.run.Step(citations[n-1]) == c.Step {
		citations[n-1].Text += " " + text
		return citations
	}
	return append(citations, c)
}
