package maelstrom

import (
	"fmt"
	"strings"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/record"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/outcome"
)

// A Result is the outcome of a test. Its texts have no control characters, other than newlines and tabs in a finding's Detail.
type Result struct {
	Outcome outcome.Kind `json:"outcome"`
	Verdict string       `json:"verdict"` // the same, as a string
	Time    string       `json:"time"`    // virtual or real

	// Finding says why the test failed or was not checked, and is nil if it passed.
	Finding *Finding `json:"finding,omitempty"`
	// Others are the further findings of the same run.
	Others []Finding `json:"others,omitempty"`
	Notes  []string  `json:"notes,omitempty"` // sentences on how the test ran

	// MaelstromPasses says that Maelstrom's checkers would have passed the run that has the Finding.
	MaelstromPasses bool `json:"maelstrom_passes,omitempty"`

	// These count the runs of full length. There are none if a short run failed first.
	Seeds         int     `json:"seeds"`
	Operations    int     `json:"operations"`
	Succeeded     int     `json:"succeeded"`
	MessagesPerOp float64 `json:"messages_per_op"` // between nodes and services

	// Maelstrom's stable latencies: the time from a value's acknowledgement to the last read that lacked it. These are the median of
	// the runs' medians, and the maximum. They are nil except for broadcast and g-set.
	MedianLatencyMS *int64 `json:"median_latency_ms,omitempty"`
	MaxLatencyMS    *int64 `json:"max_latency_ms,omitempty"`

	// These describe one run: the one that has the findings, or else the first.
	Seed      uint64 `json:"seed"`
	Messages  int    `json:"messages"`
	Repeat    string `json:"repeat"` // the arguments of quorumlab test that run it again, quoted for a shell
	Recording string `json:"-"`      // see web/docs/users/recordings.md
}

// A Finding is one thing that is wrong with a run.
type Finding struct {
	Kind   string `json:"kind"`             // a few words in lower case, such as "lost value"
	Text   string `json:"text"`             // the facts, in a sentence without its period
	Hint   string `json:"hint,omitempty"`   // what they suggest
	Detail string `json:"detail,omitempty"` // lines that the node printed

	// Why has the messages at fault, in order. Each line gives the time in seconds, and says what happened.
	Why []string `json:"why,omitempty"`
}

// result reports a test through one of its runs.
func (t *tester) result(s *summary, a *attempt) *Result {
	r := &Result{
		Outcome: a.outcome(), Verdict: string(a.outcome()), MaelstromPasses: a.maelstromPasses,
		Time: realTime, Notes: t.notes, Seeds: s.runs, Operations: s.ops, Succeeded: s.succeeded,
		MessagesPerOp: float64(s.betweenServers) / float64(max(1, s.ops)), Seed: a.Seed, Messages: len(a.Messages),
	}
	if a.Virtual {
		r.Time = virtualTime
	}
	if a.decisive != nil {
		r.Finding = new(publish(a.Run, *a.decisive))
	}
	for _, f := range a.others {
		r.Others = append(r.Others, publish(a.Run, f))
	}
	if len(s.medians) > 0 {
		r.MedianLatencyMS, r.MaxLatencyMS = new(s.medianLatency().Milliseconds()), new(s.latencyMax.Milliseconds())
	}
	r.Repeat = t.repeat(a)
	var excerpt bool
	r.Recording, excerpt = record.Text(a.Run, a.decisive)
	r.Notes = append(r.Notes, t.notesOn(s, a, excerpt)...)
	return r
}

func (t *tester) notesOn(s *summary, a *attempt, excerpt bool) (notes []string) {
	if a.timeLimit < t.TimeLimit && len(a.Messages) < s.failedWith {
		notes = append(notes, fmt.Sprintf("The failure was shortened from %d messages to %d.", s.failedWith, len(a.Messages)))
	}
	if a.decisive == nil && s.passed < s.runs {
		notes = append(notes, fmt.Sprintf("%d of the %d seeds were not checked: %s.", s.runs-s.passed, s.runs, engine.Plain(s.uncheckedReason)))
	}
	if a.decisive != nil && a.Stopped == nil && isStorm(a.Run) {
		busiest, count := a.BusiestType()
		notes = append(notes, fmt.Sprintf("The nodes may be answering each other in a loop: %d operations took %d messages, %d of type %.60q.",
			len(a.Ops), len(a.Messages), count, busiest))
	}
	if t.module != nil && len(t.module.Variables) > 0 {
		notes = append(notes, "The nodes got these environment variables: "+strings.Join(t.module.Variables, ", ")+".")
	}
	if excerpt {
		notes = append(notes, fmt.Sprintf("The recording is an excerpt of the run's %d messages.", len(a.Messages)))
	}
	return notes
}

func (t *tester) repeat(a *attempt) string {
	o := t.Options
	o.Seed, o.TimeLimit, o.NemesisInterval = a.seed, a.timeLimit, a.nemesisInterval
	return o.commandLine()
}

func publish(run *trace.Run, f trace.Finding) Finding {
	published := Finding{
		Kind: f.Kind, Text: engine.Plain(f.Text), Hint: engine.Plain(f.Hint), Detail: recording.PlainLines(f.Detail),
	}
	for _, c := range f.Evidence {
		at := run.Steps[run.Step(c)].At.Truncate(time.Millisecond)
		published.Why = append(published.Why, fmt.Sprintf("%.3fs %s", at.Seconds(), engine.Plain(c.Text)))
	}
	return published
}
