package inspect

import (
	"bytes"
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A follower turns a request's entries into steps.
type follower struct {
	*Journal
	op    engine.OpID
	last  sim.EventID
	steps []Step

	handling   map[*plan.Machine]int // handlers that are running for the request
	deliveries []*delivery
	made       []*call
	outages    map[*plan.Machine]*outage

	copies  []diskCopy
	leaders map[logID]*plan.Machine
	cut     []sim.LinkView
}

// A delivery is how far the request has got with one handler of a queue. Each consumer group has its own.
type delivery struct {
	handler *plan.Step
	// consumer is the last machine that took it. Its crash is a step only if the record is delivered again.
	consumer *plan.Machine
	crash    *entry
}

// follow goes through the request's entries and the incidents, in the order of their events.
func (f *follower) follow(entries, incidents []entry) {
	own := entries
	for len(own) > 0 || len(incidents) > 0 {
		next := &own
		if len(own) == 0 || len(incidents) > 0 && incidents[0].event <= own[0].event {
			next = &incidents
		}
		e := &(*next)[0]
		if *next = (*next)[1:]; e.event > f.last {
			break
		}
		f.take(e)
	}
	for _, e := range entries {
		if c, ok := e.what.(*call); ok {
			f.notes(c)
		}
	}
}

func (f *follower) take(e *entry) {
	switch what := e.what.(type) {
	case machine.Report:
		f.process(e, &what)
	case *call:
		if what.request == f.op || what.request == 0 {
			f.add(e, "", "calls %s: `%s`", what.seat.Part.Name, engine.Print(what.command))
		} else {
			f.add(e, "", "passes it to %s while handling %s: `%s`", what.seat.Part.Name, machine.RequestID(what.request), engine.Print(what.command))
		}
		if f.made = append(f.made, what); f.isDown(what.seat.Part) {
			f.showOutages(what)
		}
	case returned:
		f.result(e, what.call)
	case relayed:
		if what.failure == "" {
			f.add(e, "", "forwards it to %v", what.to)
		} else {
			f.add(e, Fault, "responds with %s", what.failure)
		}
	case stored:
		f.stored(e, &what)
	case crashed:
		f.crashed(e)
	case restarted:
		f.restarted(e, what)
	case shortened:
		f.shortened(e, what)
	case elected:
		f.elected(e, what.key)
	case network:
		f.cut = what.cut
	}
}

// add adds a step, whose sentence is the machine and a verb phrase.
func (f *follower) add(e *entry, tone Tone, format string, args ...any) {
	f.addText(e, tone, e.machine.ID.String()+" "+say.Sprintf(format, args...)+".")
}

// addText keeps the steps in order, although some are found to matter only later.
func (f *follower) addText(e *entry, tone Tone, text string) {
	at := len(f.steps)
	for at > 0 && f.steps[at-1].Event > e.event {
		at--
	}
	s := Step{Event: e.event, At: f.rec.Trace().Event(e.event).At, Machine: e.machine.ID, Text: engine.Plain(text), Tone: tone, Box: boxOf(e.machine)}
	f.weigh(&s, e)
	f.steps = slices.Insert(f.steps, at, s)
}

// queued is a step that is a risk, and no failure.
const queued = "queues it: all its threads are busy"

func (f *follower) process(e *entry, r *machine.Report) {
	switch r.Action {
	case machine.Sent:
		f.add(e, "", "starts the %s request %s", r.Step.Target.Value, r.ID)
	case machine.Accepted:
		f.handling[e.machine]++
		f.add(e, "", "starts its %s handler", r.Step.Target.Value)
	case machine.Consumed:
		f.consumed(e, r.Step)
	case machine.Queued:
		f.add(e, Fault, queued)
	case machine.Rejected:
		f.add(e, Fault, "rejects it: its threads are busy and its queue is full")
	case machine.Asked:
		f.add(e, "", "sends it to %v", r.Peer)
	case machine.Retried:
		f.add(e, Fault, "will retry: %s", r.Failure)
	case machine.FellBack:
		f.add(e, Fault, "goes on without the result: %s", r.Failure)
	case machine.Responded, machine.Processed:
		f.handlerEnded(e, r)
	case machine.Nacked:
		f.handling[e.machine]--
		f.add(e, Fault, "gives it up, and rejects it if %s still waits for an ack", r.Step.Part.Name)
	case machine.Finished:
		f.finished(e, r)
	case machine.AuditEnded:
		f.audited(e, r)
	}
}

func (f *follower) consumed(e *entry, handler *plan.Step) {
	f.handling[e.machine]++
	i := slices.IndexFunc(f.deliveries, func(d *delivery) bool { return d.handler == handler })
	if i < 0 {
		f.deliveries = append(f.deliveries, &delivery{handler: handler, consumer: e.machine})
		f.add(e, "", "consumes it from %s", handler.Part.Name)
		return
	}
	d := f.deliveries[i]
	if d.crash != nil {
		f.add(d.crash, Fault, "crashes after processing it")
	}
	d.consumer, d.crash = e.machine, nil
	f.add(e, Fault, "consumes it from %s again", handler.Part.Name)
}

func (f *follower) handlerEnded(e *entry, r *machine.Report) {
	if r.Action == machine.Responded || r.Failure == "" { // a consumer keeps a failed job until it tries again or rejects it
		f.handling[e.machine]--
	}
	switch {
	case r.Failure != "":
		f.add(e, Fault, "fails to handle it: %s", r.Failure)
	case r.Action == machine.Processed:
		f.add(e, "", "finishes processing it")
	default:
		f.add(e, "", "responds with success")
	}
}

func (f *follower) finished(e *entry, r *machine.Report) {
	if r.Failure != "" {
		f.add(e, Fault, "gives up: %s", r.Failure)
		return
	}
	text := "gets the confirmation"
	if r.Value != "" {
		text += ", with the value " + r.Value
	}
	if only := f.unreplicated(); only != nil {
		f.add(e, Fault, "%s. Only %v has it: no follower has replicated it yet", text, only.ID)
	} else {
		f.add(e, "", "%s", text)
	}
}

func (f *follower) audited(e *entry, r *machine.Report) {
	switch v, _ := r.Body.(machine.Verdict); {
	case v.Lost && v.Instead != "":
		f.add(e, Harm, "audits it, and finds %s in its place", v.Instead)
	case v.Lost:
		f.add(e, Harm, "audits it, and doesn't find it")
	case v.Times > 1:
		f.add(e, Harm, "audits it, and finds that it took effect %d times", v.Times)
	case v.Partial:
		f.add(e, Harm, "audits it, and finds that it is %s", v.Remains)
	case v.Applied:
		f.add(e, Harm, "audits it, and finds that it took effect, although it failed")
	case v.Waiting != "":
		f.add(e, Fault, "audits it, and finds that it is still waiting in %s", v.Waiting)
	case v.Unchecked != "":
		f.add(e, Fault, "audits it, but can't read it back: %s", v.Unchecked)
	case v.Outcome == machine.WasConfirmed && machine.RequestOf(r.Value) != 0 && r.Value != r.ID:
		f.add(e, "", "audits it, and finds %s under its key", r.Value)
	case v.Outcome == machine.WasConfirmed:
		f.add(e, "", "audits it, and finds it")
	case v.Outcome == machine.HadFailed:
		f.add(e, "", "audits it, and finds no effect of it")
	}
}

func (f *follower) result(e *entry, c *call) {
	part, tone := c.seat.Part, Tone("")
	if part.Kind.Fails(c.result) {
		tone = Fault
		f.showOutages(c)
	}
	f.add(e, tone, "gets the result from %s: `%s`", part.Name, engine.TextOf(c.result))
}

// afterlife is how long after a call with an unknown outcome the servers may still be working on it.
const afterlife = engine.Time(5 * engine.Second)

// notes adds what a part's servers said about this request alone during a call, at events that have no step yet.
func (f *follower) notes(c *call) {
	trace, id, part := f.rec.Trace(), []byte(machine.RequestID(f.op)), c.seat.Part
	end := c.end
	if _, unsure := c.result.(engine.Unsure); unsure || end == 0 {
		end = f.rec.CountAt(trace.Event(max(c.start, c.end)).At + afterlife)
	}
	for k := c.start + 1; k <= min(end, f.last); k++ {
		e := trace.Event(k)
		notes := trace.Bytes(e.Notes, uint32(e.NotesLen))
		if e.Node < 0 || !bytes.Contains(notes, id) || slices.ContainsFunc(f.steps, func(s Step) bool { return s.Event == k }) {
			continue
		}
		m := f.plan.Machines[e.Node]
		for line := range strings.Lines(string(notes)) {
			line = strings.TrimSpace(line)
			if !slices.Contains(part.Servers, m) || !strings.HasPrefix(line, m.ID.String()+" ") || !slices.Equal(machine.RequestsIn(line), []engine.OpID{f.op}) {
				continue
			}
			tone := Tone("")
			if phrase := part.Kind.Trail.Duplicates; phrase != "" && strings.Contains(line, phrase) {
				tone = Harm
			}
			f.addText(&entry{event: k, machine: m}, tone, line)
		}
	}
}
