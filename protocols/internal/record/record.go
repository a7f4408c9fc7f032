// Package record saves a run of real code as a recording of format 2, which web/docs/users/recordings.md describes.
package record

import (
	"cmp"
	"slices"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
)

// The most bytes that a recording keeps of a text.
const (
	typeMax     = 60
	logMax      = 2000
	showMax     = 1000
	sentenceMax = 2000
)

// Text returns the recording of a run, which always parses. finding is nil for a run that passed. If the run exceeds a limit of the
// format, the recording is an excerpt around the messages that the finding cites.
func Text(run *trace.Run, finding *trace.Finding) (text string, excerpt bool) {
	if mayFit(run) {
		r := convert(run, finding, everything(run))
		crowded := slices.ContainsFunc(r.Steps, func(s recording.Step) bool { return len(s.Events) > recording.EventsMax })
		text = r.String()
		if !crowded && len(text) <= recording.BytesMax {
			return text, false
		}
	}
	r := convert(run, finding, selectExcerpt(run, finding))
	r.ExcerptOf = max(len(run.Messages), 1)
	return r.String(), true
}

// mayFit is false if the run is certain to exceed a limit, so that converting all of it would be wasted.
func mayFit(run *trace.Run) bool {
	bytes := 0
	for _, log := range run.Logs {
		bytes += len(`  log ""`) + min(len(log.Text), logMax)
	}
	for _, show := range run.Shows {
		bytes += len(`  show "" ""`) + min(len(show.Value), showMax)
	}
	return len(run.Messages) <= recording.MessagesMax && len(hostsOf(run)) <= recording.HostsMax2 && bytes <= recording.BytesMax
}

// hostsOf returns the nodes, the services and the clients, in that order.
func hostsOf(run *trace.Run) (hosts []recording.Host) {
	for _, name := range slices.Concat(run.Nodes, run.Services) {
		hosts = append(hosts, recording.Host{Name: name})
	}
	for _, name := range run.Clients {
		hosts = append(hosts, recording.Host{Name: name, Client: true})
	}
	return hosts
}

// A converter builds the recording of a selection, one step at a time.
type converter struct {
	recording.Recording
	*selection

	ids    map[int]int  // the recording's ID of each of the run's messages that has been sent
	cited  map[int]bool // by the run's IDs
	states map[string]state

	citedSteps map[int]int // the recording's index of each of the run's steps that is cited, or Pending until it is added
}

func convert(run *trace.Run, finding *trace.Finding, kept *selection) *recording.Recording {
	c := &converter{selection: kept, ids: map[int]int{}, cited: map[int]bool{}, states: map[string]state{}, citedSteps: map[int]int{}}
	name := cmp.Or(recording.Clip(run.Workload, typeMax), "workload")
	c.Header = recording.Header{Test: cmp.Or(recording.Clip(run.Name, sentenceMax), name), Seed: run.Seed, Exact: run.Virtual, Checker: name}
	c.Hosts = slices.DeleteFunc(hostsOf(run), func(h recording.Host) bool { return !kept.hosts[h.Name] })
	for _, citation := range evidence(run, finding) {
		c.cited[citation.Message] = true
		if citation.Message == 0 {
			c.citedSteps[citation.Step] = recording.Pending
		}
	}

	sends := kept.messagesByStep()
	logs, shows := kept.logs, kept.shows
	for i := range run.Steps {
		var events []recording.Event
		for ; len(logs) > 0 && logs[0].Step == i; logs = logs[1:] {
			events = append(events, recording.Event{Kind: recording.Log, Text: recording.Clip(logs[0].Text, logMax)})
		}
		for ; len(shows) > 0 && shows[0].Step == i; shows = shows[1:] {
			name, value := recording.Clip(shows[0].Name, typeMax), recording.Clip(shows[0].Value, showMax)
			events = append(events, recording.Event{Kind: recording.Show, Name: name, Text: value})
		}
		for ; len(sends) > 0 && sends[0].Sent == i; sends = sends[1:] {
			events = append(events, c.send(sends[0]))
		}
		c.addStep(i, events)
	}
	if finding != nil {
		c.addFinding(finding)
	}
	c.setTimes()
	return &c.Recording
}

func (c *converter) send(m *trace.Message) recording.Event {
	role := recording.Request
	switch {
	case m.Type == "error":
		role = recording.Error
	case m.Request != 0:
		role = recording.Response
	}
	limit := detailMax
	if c.cited[m.ID] {
		limit = citedDetailMax
	}
	e := recording.Event{Kind: recording.Send, ID: len(c.Messages) + 1, To: m.To, Role: role,
		Name: cmp.Or(recording.Clip(m.Type, typeMax), "(no type)"), Text: detail(m.Body, limit)}
	if m.Body == nil {
		e.Text = recording.Clip(m.Detail, limit)
	}
	c.ids[m.ID] = e.ID
	c.Messages = append(c.Messages, recording.Message{From: m.From, To: m.To, Name: e.Name}) // for the comments
	return e
}

func (c *converter) addFinding(f *trace.Finding) {
	e := recording.Event{Kind: recording.Fail, Name: recording.Clip(f.Text, sentenceMax), Text: recording.Clip(f.Detail, recording.TextMax)}
	if f.Severity == trace.NotChecked {
		e.Kind = recording.Abort
	}
	c.Steps = append(c.Steps, recording.Step{At: microseconds(c.run.End), Kind: recording.Test, Events: []recording.Event{e}})
	c.Explanation = recording.Explanation{Title: recording.Clip(f.Kind, recording.TitleMax), Hint: recording.Clip(f.Hint, sentenceMax),
		Rule: recording.Clip(f.Rule, sentenceMax), Symptom: recording.Clip(f.Symptom, sentenceMax)}
	if recording.IsLessonName(f.Lesson) {
		c.Explanation.Lesson = f.Lesson
	}
	for _, cited := range evidence(c.run, f) {
		citation := recording.Citation{Message: c.ids[cited.Message], Landed: cited.Landed, Text: recording.Clip(cited.Text, sentenceMax)}
		if cited.Message == 0 {
			citation.Step = c.citedSteps[cited.Step]
		}
		if citation.Step != recording.Pending {
			c.Explanation.Citations = append(c.Explanation.Citations, citation)
		}
	}
}

// evidence returns the citations that a recording can hold. finding may be nil.
func evidence(run *trace.Run, finding *trace.Finding) (citations []trace.Citation) {
	if finding == nil {
		return nil
	}
	for _, c := range finding.Evidence {
		if (c.Message != 0 || c.Step != 0) && c.Text != "" && len(citations) < recording.CitationsMax {
			c.Landed = c.Landed && c.Message != 0 && run.Message(c.Message).Fate != trace.InFlight
			citations = append(citations, c)
		}
	}
	return citations
}

// setTimes gives each step its own microsecond. Steps past the format's limit are gathered just before it.
func (c *converter) setTimes() {
	for i := range c.Steps {
		latest := recording.TimeMax2 - engine.Time(len(c.Steps)-i)
		c.End = min(max(c.Steps[i].At, c.End+1), latest)
		c.Steps[i].At = c.End
	}
	c.End = min(max(c.End, microseconds(c.run.End)), recording.TimeMax2)
}

func microseconds(t time.Duration) engine.Time { return engine.Time(t.Microseconds()) }
