package simtest

import (
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

// How many lines of each kind a report shows.
const (
	reportFaults   = 4
	reportEvents   = 6
	reportMentions = 14
)

// auditDelay is how long before a failure the story of its ID must begin to be told apart from the last events.
const auditDelay = engine.Time(2 * engine.Second)

func eventLine(s *recording.Step, text string) string {
	return recording.Seconds(s.At) + "  " + engine.Plain(recording.Clip(text, reportLineBytes))
}

// earlierMentions lists the first messages and logs with the ID in a failure's message, and the faults among them. A check at the
// end of a run fails long after the harm, so the last events are about something else.
func earlierMentions(r *recording.Recording, v recording.Verdict) []string {
	ids := r.Identifiers(regexp.MustCompile(`^\S+\.go:\d+: `).ReplaceAllString(v.Text, "")) // without the place of a t.Error
	if len(ids) == 0 || len(v.Ops) > 0 || v.Title != "assertion failed" {
		return nil
	}
	var lines, faults []string // faults are those since the last mention
	for i := range r.Steps[:v.Step] {
		s := &r.Steps[i]
		if s.Fault != nil && len(lines) > 0 {
			faults = append(faults, eventLine(s, strings.TrimSpace(s.Fault.String()+" "+parenthesized(r.SavePoint(i)))))
		}
		for _, text := range mentions(r, s, ids[0]) {
			if len(lines) == 0 && r.Steps[v.Step].At-s.At < auditDelay {
				return nil
			}
			lines = append(append(lines, faults[:min(len(faults), 2)]...), eventLine(s, text))
			if len(faults) > 2 {
				lines = slices.Insert(lines, len(lines)-1, "...")
			}
			faults = nil
		}
	}
	if len(lines) == 0 {
		return nil
	}
	lines = append(lines, faults[:min(len(faults), 2)]...)
	if len(lines) > reportMentions {
		lines = append(lines[:reportMentions], "...")
	}
	return slices.Insert(lines, 0, "first events with "+ids[0]+":")
}

func parenthesized(text string) string {
	if text == "" {
		return ""
	}
	return "(just " + text + ")"
}

// mentions describes what a step received and logged with an ID in it.
func mentions(r *recording.Recording, s *recording.Step, id string) (texts []string) {
	has := func(text string) bool { return strings.Contains(text, id) && slices.Contains(r.Identifiers(text), id) }
	if s.Kind == recording.Receive {
		if m := &r.Messages[s.Message-1]; m.Role == recording.Request && has(m.Name+" "+m.Detail) {
			texts = append(texts, describeReceipt(r, m))
		}
	}
	for _, e := range s.Events {
		if e.Kind == recording.Log && !strings.HasPrefix(e.Text, recording.SaveCrashLog) && has(e.Text) {
			texts = append(texts, s.Host+": "+e.Text)
		}
	}
	return texts
}

// lastEvents lists the last faults, logs and field changes up to a step, and the message that began it.
func lastEvents(r *recording.Recording, last int) (lines []string) {
	faults, events := 0, 0
	failedRequests := map[string]bool{}
	for i, s := range slices.Backward(r.Steps[:last+1]) {
		if s.Fault != nil && faults == reportFaults {
			break
		}
		add := func(text string) { lines = append(lines, eventLine(&s, text)) }
		for _, e := range slices.Backward(s.Events) {
			request, _, failed := strings.Cut(e.Text, " failed after ")
			repeats := failed && strings.HasPrefix(request, httpFailureLog) && failedRequests[s.Host+request]
			switch {
			case e.Kind == recording.Log && strings.HasPrefix(e.Text, recording.SaveCrashLog): // it belongs to the crash
				add(s.Host + ": " + e.Text)
			case events == reportEvents || repeats:
			case e.Kind == recording.Log:
				events++
				failedRequests[s.Host+request] = true
				add(s.Host + ": " + e.Text)
			case e.Kind == recording.Show:
				events++
				add(s.Host + ": " + e.Name + " = " + e.Text)
			}
		}
		switch {
		case s.Fault != nil:
			faults++
			add(s.Fault.String())
		case s.Kind == recording.Receive && i == last:
			add(describeReceipt(r, &r.Messages[s.Message-1]))
		}
	}
	if len(lines) > 0 {
		lines = append(lines, "last events:")
	}
	slices.Reverse(lines)
	return lines
}

func describeReceipt(r *recording.Recording, m *recording.Message) string {
	text := m.To + " receives " + m.Name + " from " + m.From
	if m.Original > 0 {
		text += " (a TCP retransmission, first sent at " + recording.Seconds(r.Steps[r.Messages[m.Original-1].Sent].At) + ")"
	}
	if m.Detail != "" {
		text += ": " + m.Detail
	}
	return text
}
