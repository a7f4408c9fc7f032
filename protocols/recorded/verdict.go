package recorded

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
)

// faultChaptersMax is how many faults begin a chapter: the last ones before the failure.
const faultChaptersMax = 5

func verdictOf(o history.Outcome) engine.Verdict {
	switch o {
	case history.Holds:
		return engine.Good
	case history.Violated:
		return engine.Broken
	}
	return engine.Degraded
}

func (r *replay) summary() *engine.Recorded {
	v := &r.verdict
	info := &engine.Recorded{Seed: r.Seed, End: r.End, Verdict: verdictOf(v.Outcome), Result: r.moment(v.Step), Detail: recording.PlainLines(v.Detail),
		Checks: r.checks(), Chapters: r.chapters()}
	for _, h := range r.hosts {
		info.Hosts = append(info.Hosts, h.Name)
	}
	if info.Result.Name, info.Result.Text = v.Title, v.Text; v.Outcome == history.Holds {
		var sentences []string
		for _, c := range info.Checks {
			sentences = append(sentences, c.Title+".")
		}
		info.Result.Name, info.Result.Text = "no failure in this run", strings.Join(sentences, " ")
	}
	return info
}

// checks lists what was checked. A run without a verdict gets no check mark at all.
func (r *replay) checks() (checks []engine.RecordedCheck) {
	v := r.verdict
	if v.Outcome == history.NotChecked {
		return []engine.RecordedCheck{{Name: "test", Title: "The test's checks", Says: v.Title + ": " + v.Text, Verdict: engine.Degraded}}
	}
	if r.Checker != "" {
		return []engine.RecordedCheck{r.checkerCheck()}
	}
	operations, applies := v, true
	if len(v.Ops) == 0 {
		operations, applies = r.CheckHistory()
	}
	if applies {
		checks = append(checks, r.historyCheck(operations))
	}
	assertions := engine.RecordedCheck{Name: "assertions", Title: "No assertion fails, and no host panics"}
	if e := r.Failure(); e != nil && e.Kind != recording.Abort {
		assertions.Verdict, assertions.Says, assertions.Event = engine.Broken, engine.Plain(e.Name), r.moment(len(r.Steps)-1).Event
	} else if v.Outcome != history.Holds {
		return checks // the recording may have been cut before an assertion failed
	}
	return append(checks, assertions)
}

func (r *replay) checkerCheck() engine.RecordedCheck {
	c := engine.RecordedCheck{Name: "checker", Title: "The " + brief(r.Checker) + " checker found no failure"}
	if v := r.verdict; v.Outcome == history.Violated {
		c.Title = "The " + brief(r.Checker) + " checker finds no failure"
		c.Verdict, c.Says, c.Event = engine.Broken, v.Text, r.moment(v.Step).Event
	}
	return c
}

func (r *replay) historyCheck(v recording.Verdict) engine.RecordedCheck {
	c := engine.RecordedCheck{Name: string(r.Consistency), Title: "The history has " + string(r.Consistency) + " consistency",
		Verdict: verdictOf(v.Outcome), Says: cmp.Or(v.Text, say.Count(len(r.Ops), "operation", "operations")), Event: r.moment(v.Step).Event}
	switch r.Consistency {
	case history.Linearizability:
		c.Title = "The history is linearizable"
	case history.ReadsConverged:
		c.Title = "The clients' reads converge"
	}
	for _, op := range v.Ops {
		c.Ops = append(c.Ops, op+1)
	}
	return c
}

// chapterFaults returns the steps of the last faults before the failure. With citations, those are the last one before each of them.
func (r *replay) chapterFaults() (steps []int) {
	for i := 0; i < len(r.Steps) && i != r.verdict.Step; i++ {
		if r.Steps[i].Fault != nil {
			steps = append(steps, i)
		}
	}
	if len(r.Explanation.Citations) > 0 {
		var latest []int
		for _, c := range r.Explanation.Citations {
			if n, _ := slices.BinarySearch(steps, r.CitedStep(c)); n > 0 {
				latest = append(latest, steps[n-1])
			}
		}
		slices.Sort(latest)
		steps = slices.Compact(latest)
	}
	return steps[max(0, len(steps)-faultChaptersMax):]
}

func (r *replay) chapters() []engine.Moment {
	chapters := []engine.Moment{{Event: int64(len(r.hosts)), Text: "Start"}}
	for _, i := range r.chapterFaults() {
		s := &r.Steps[i]
		title, _ := faultText(s.Fault)
		chapters = append(chapters, engine.Moment{Event: int64(r.events[i]), At: s.At, Name: s.Fault.Verb, Text: title})
	}
	if failure := r.moment(r.verdict.Step); failure.Happened() {
		failure.Text = capital(r.verdict.Title)
		chapters = append(chapters, failure)
	}
	return chapters
}

// capital is for a verdict's title, which is not empty.
func capital(title string) string {
	if title[0] < 'a' || title[0] > 'z' {
		return title
	}
	return string(title[0]-'a'+'A') + title[1:]
}

// answer returns the protocol's Answer. Its counters follow the run, and its verdict is on the whole recording.
func (r *replay) answer(info *engine.Recorded) func(*engine.Answer) {
	counters, why, title := r.counters(), r.why(), capital(info.Result.Name)
	switch {
	case r.Explanation.Title != "": // a checker ends the run long after the failure
	case info.Result.Happened():
		title += " at " + recording.Seconds(info.Result.At)
	case info.Verdict == engine.Degraded:
		title = "This run has no verdict"
	}
	detail := r.paragraphs(info.Result.Text)
	return func(a *engine.Answer) {
		for _, c := range counters {
			a.Count(c.name, "%", c.times.upTo(a.Now))
		}
		a.Conclude(info.Verdict, [...]string{"Passed", "Not checked", "Failed"}[info.Verdict], "%.", title)
		a.Detail, a.Why = detail, why
	}
}

// paragraphs returns the verdict's text. After a checker's sentence come the other parts of its explanation and the size of an
// excerpt, each on its own line. The player finds the labels and the lesson's address: see web/src/features/recording/advice.ts.
func (r *replay) paragraphs(text string) string {
	if r.Checker == "" {
		return text
	}
	x, beforeHint := &r.Explanation, "\n"
	if x.Rule != "" {
		beforeHint = "\nWhat to change: "
	}
	text = joined(r.sentence(text), beforeHint, engine.Plain(x.Hint))
	text = joined(text, "\nRule: ", engine.Plain(x.Rule))
	text = joined(text, "\n", engine.Plain(x.Symptom))
	text = joined(text, "\nLesson: run `quorumlab serve`, then open http://localhost:8080/lessons/", x.Lesson)
	if r.ExcerptOf > 0 {
		text += say.Sprintf("\nThis is an excerpt, with %d of the run's %s.", len(r.Messages), say.Count(r.ExcerptOf, "message", "messages"))
	}
	return strings.TrimPrefix(text, "\n")
}

// sentence gives a text a period, and a capital letter unless it starts with a name, such as n1 or init_ok.
func (r *replay) sentence(text string) string {
	if text == "" {
		return ""
	}
	first, _, _ := strings.Cut(text, " ")
	if strings.Trim(first, "abcdefghijklmnopqrstuvwxyz") == "" && r.byName[first] == nil {
		text = capital(text)
	}
	return strings.TrimSuffix(text, ".") + "."
}

type counter struct {
	name  string
	times times
}

// counters returns those that count anything in this run, and always the one for messages.
func (r *replay) counters() []counter {
	var lost times
	of := map[recording.EventKind]times{}
	for i := range r.Steps {
		s := &r.Steps[i]
		if loss(s) != "" {
			lost = append(lost, s.At)
		}
		for _, e := range s.Events {
			of[e.Kind] = append(of[e.Kind], s.At)
		}
	}
	counters := []counter{{"Messages sent", of[recording.Send]}}
	if r.ExcerptOf > 0 {
		return []counter{{"Messages in excerpt", of[recording.Send]}}
	}
	for _, c := range []counter{
		{"Messages lost", lost}, {"Operations succeeded", of[recording.OK]}, {"Rejected", of[recording.Reject]},
		{"Outcome unknown", of[recording.Unknown]},
	} {
		if len(c.times) > 0 {
			counters = append(counters, c)
		}
	}
	return counters
}
