package recorded

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/recording"
)

// notesMax is how many bytes of narration an event can have, less room to say that there is more.
const notesMax = 63 << 10

// notes narrates a cue: one line for what began it, then one for each log, field and operation. The test's own step lists the state
// of Raft servers. Sentences that end with recorded text have no period.
func (r *replay) notes(cue int) (b []byte) {
	step := r.steps[cue]
	s, headline := &r.Steps[step], recording.Clip(r.headline(step, engine.Plain), notesMax)
	if verb(s) == "restart" {
		if r.steps[cue-1] != step {
			return []byte(headline + "\n")
		}
		headline = s.Host + " starts a new process."
	}
	if r.isPlumbing(step) {
		b = append(b, engine.AsideMark)
	}
	b = append(b, headline+"\n"...)
	var lines []string
	for i := range s.Events {
		lines = append(lines, r.eventText(s, &s.Events[i]))
	}
	if s.Kind == recording.Test {
		lines = append(lines, r.raftNotes(s.At)...)
	}
	for _, line := range lines {
		if len(b)+len(line) > notesMax {
			return append(b, say.Sprintf("The rest of this step is too long to show; see line %d of the recording.\n", s.Line)...)
		}
		if line != "" {
			b = append(b, line+"\n"...)
		}
	}
	return b
}

// isPlumbing reports whether a step only opens, closes or maintains connections, or has nothing to add to the lines that follow it.
func (r *replay) isPlumbing(step int) bool {
	s := &r.Steps[step]
	if s.Kind == recording.Receive {
		role := r.message(step).Role
		return role == recording.TCP || role == recording.Control
	}
	return s.Kind == recording.Wake && dataSent(s) == nil
}

// dataSent returns a step's first send of the program's own data, or nil.
func dataSent(s *recording.Step) *recording.Event {
	if i := slices.IndexFunc(s.Events, func(e recording.Event) bool { return e.Role.IsData() }); i >= 0 {
		return &s.Events[i]
	}
	return nil
}

// headline says what began a step. show prepares recorded text.
func (r *replay) headline(step int, show func(string) string) string {
	s := &r.Steps[step]
	switch s.Kind {
	case recording.Start:
		return s.Host + " starts."
	case recording.Wake:
		const cause = " with no known cause, usually a timer"
		if e := dataSent(s); e != nil {
			return s.Host + " wakes" + cause + ", and sends " + show(e.Name) + " to " + e.To + ending(show(e.Text))
		}
		return s.Host + " wakes" + cause + "."
	case recording.Inject:
		_, sentence := faultText(s.Fault)
		return joined(sentence, ", just ", show(r.SavePoint(step))) + "."
	case recording.Test:
		if r.Explanation.Symptom != "" { // the test went on after the wrong step
			return "The recording ends here."
		}
		return "The test ends the run."
	}
	m := r.message(step)
	name, detail, first := show(m.Name), ending(show(m.Detail)), ""
	if m.Original > 0 || s.Kind == recording.Retransmit {
		first = ", first sent at " + r.time(r.original(step).Sent)
	}
	switch s.Kind {
	case recording.Retransmit:
		return m.From + "'s TCP retransmits " + name + " to " + m.To + first + detail
	case recording.Refuse:
		if s.Reason == recording.Closed {
			return m.To + " never sees " + name + " from " + m.From + ", because it has closed that connection" + detail
		}
		return m.To + " is down, and refuses " + name + " from " + m.From + detail
	case recording.Lose:
		return m.From + "'s " + name + " to " + m.To + " is lost (" + loss(s) + ")" + detail
	}
	return m.To + " receives " + name + " from " + m.From + first + detail
}

// ending ends a sentence with a detail, or else with a period.
func ending(detail string) string { return cmp.Or(joined("", ": ", detail), ".") }

func (r *replay) time(step int) string { return recording.Seconds(r.Steps[step].At) }

// eventText returns "" for a send, which is narrated on arrival, and for a failure, which the verdict reports.
func (r *replay) eventText(s *recording.Step, e *recording.Event) string {
	switch e.Kind {
	case recording.Log:
		return s.Host + " logs: " + engine.Plain(e.Text)
	case recording.Show:
		return s.Host + ": " + engine.Plain(e.Name+" = "+e.Text)
	case recording.Read, recording.Write:
		return callText(&r.Ops[e.ID-1])
	case recording.OK, recording.Reject, recording.Unknown:
		return resultText(&r.Ops[e.ID-1])
	}
	return ""
}

func operation(op *recording.Op) string {
	if op.Write {
		return "write of " + brief(op.Key) + " = " + cmp.Or(brief(op.Value), "no value")
	}
	return "read of " + brief(op.Key)
}

func callText(op *recording.Op) string { return op.Host + "'s " + operation(op) + " begins." }

func resultText(op *recording.Op) string {
	subject, reason := op.Host+"'s "+operation(op), ending(engine.Plain(op.Error))
	switch {
	case op.Result == recording.Reject:
		return subject + " fails without any effect" + reason
	case op.Result == recording.Unknown && op.Write:
		return subject + " fails, but may have taken effect or still do so" + reason
	case op.Result == recording.Unknown:
		return subject + " fails" + reason
	case op.Write:
		return subject + " is acknowledged."
	}
	return subject + " returns " + cmp.Or(brief(op.Value), "no value.")
}

// faultText returns a fault as a chapter's title, and as a sentence without its period.
func faultText(f *recording.Fault) (title, sentence string) {
	hosts, link := f.Groups[0], ""
	if len(hosts) == 2 {
		if link = "The link from " + hosts[0] + " to " + hosts[1]; f.Both || f.Verb == "heal" {
			link = "The link between " + hosts[0] + " and " + hosts[1]
		}
	}
	switch f.Verb {
	case "partition":
		return "Network partition", "The network splits: " + strings.TrimPrefix(f.String(), "partition ")
	case "link", "set":
		return "The network changes", cmp.Or(link, "The network") + " now has " + quality(f)
	case "crash":
		if title = hosts[0] + " crashes"; f.Silent {
			return title, title + " silently, without closing its connections"
		}
	case "restart":
		title = hosts[0] + " restarts"
	case "pause":
		title = hosts[0] + " is paused"
	case "resume":
		title = hosts[0] + " resumes"
	case "isolate":
		title = hosts[0] + " is isolated"
	case "cut":
		title = link + " is cut"
	case "heal":
		title = cmp.Or(link, "The network") + " heals"
	}
	return title, title
}

func quality(f *recording.Fault) string {
	var parts []string
	if f.Latency != nil {
		parts = append(parts, "a latency of "+f.Latency.String())
	}
	if f.Loss != nil {
		parts = append(parts, f.Loss.String()+" packet loss")
	}
	return cmp.Or(strings.Join(parts, " and "), "the network's latency and loss")
}
