package survey

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/rerun"
	"quorumlab/wasm/internal/explain/sandbox"
	"quorumlab/wasm/internal/explain/story"
)

const (
	noIncident = "No incident"
	cutShort   = "Cut short"
)

// NoVerdict is the verdict of a row whose incident does not apply, whose run reached a limit before it had an outcome, or for which the
// model differs from the deployment.
const NoVerdict = "none"

// A Row is the worst run of some incidents.
type Row struct {
	Title     string
	Incidents []string // their names, in order

	// These are the end card's. A running clock is read at the end of the run.
	Verdict, Label, Answer, Detail string
	Counters                       []engine.Counter

	Unchecked bool // it has no verdict, although its incident can happen

	Runs, Worst int      // how many moments were tried, and how many had this verdict
	Notes       []string // what the card does not say, as sentences

	Fix  *rerun.Fix
	Says string // what the reruns with other settings showed
	Text string // the run as a scenario

	lost   bool // acknowledged writes
	atRisk bool // see [engine.Answer.AtRisk]
}

// skip adds the row of an incident that has no run.
func (s *Survey) skip(in *engine.Incident) {
	row := &Row{Title: in.Title, Incidents: []string{scenario.IncidentName(in)}, Verdict: NoVerdict, Label: "Does not apply"}
	switch {
	case in.Interactive:
		row.Label, row.Answer = "Interactive", "The outcome depends on the steps that you choose in the sandbox."
	case s.endsEarly:
		row.Label, row.Answer, row.Unchecked = cutShort, "The run ends before the cluster is ready for an incident.", true
	case in.Repairs:
		row.Answer = "It does not apply: with these settings, there is nothing to repair."
	default:
		row.Answer = "It does not apply to a cluster with these settings."
	}
	s.Rows = append(s.Rows, row)
}

func titleOf(steps []step) string {
	var titles []string
	for _, st := range steps {
		titles = append(titles, st.incident.Title)
	}
	if len(titles) == 0 {
		return noIncident
	}
	return strings.Join(titles, ", then ")
}

// add appends a result's row. It runs the row's scenario as the page would.
func (s *Survey) add(r *result) *Row {
	t := r.worst
	row := &Row{Title: titleOf(r.steps), Runs: r.runs, Worst: r.alike, Text: s.script.Recorded([]scenario.Take{t.take}).String()}
	for _, st := range r.steps {
		row.Incidents = append(row.Incidents, scenario.IncidentName(st.incident))
	}
	src := s.replay(row.Text)
	var teller story.Teller
	told, done := teller.Tell(src, slice)
	for ; !done; told, done = teller.Tell(src, 4*slice) {
		s.spend(4 * slice)
	}
	o := told.Outcome
	row.Verdict, row.Label, row.Answer, row.Detail = NoVerdict, cutShort, phrase.Sentence(o.Title), o.Text
	switch {
	case o.Kind == "limit":
		row.Unchecked = true
	case o.Doubt != "":
		row.Label, row.Detail, row.Notes, row.Unchecked = o.Label, "", []string{o.Doubt}, true
	default:
		f := teller.Findings(src, slice)
		row.Verdict, row.Label, row.Counters = o.Verdict.String(), o.Label, o.CountersAt(src.Until)
		row.lost, row.atRisk = t.lost, o.Verdict == engine.Degraded && f.Answer.AtRisk
		s.annotate(row, r, f)
		s.fix(row, r, src, f)
	}
	r.shown, s.Rows = true, append(s.Rows, row)
	return row
}

// replay runs a scenario that the survey has recorded.
func (s *Survey) replay(text string) story.Source {
	script, err := scenario.Parse(text, func(string) *engine.Protocol { return s.script.Cluster.Protocol })
	var r *scenario.Runner
	if err == nil {
		r, err = script.Start(scenario.Main, nil)
	}
	for err == nil && !r.Done() {
		_, err = r.Step(slice)
		s.spend(slice)
	}
	if err != nil {
		panic(err) // a recorded run always replays
	}
	script.Deployment = s.script.Deployment
	return story.Finished(script, r)
}

// annotate says what the other moments, and the time after the run's end, have shown.
func (s *Survey) annotate(row *Row, r *result, f *story.Findings) {
	t := r.worst
	since := "after the incident"
	if len(r.steps) == 0 {
		since = "after the warm-up"
	}
	if r.alike < r.runs {
		row.note("In %d of %d runs.", r.alike, r.runs)
	}
	if t.extra {
		row.note("This run has extra requests at random times.")
	}
	switch {
	case t.outage > 0 && phrase.Sentence(t.symptom) == row.Answer:
		row.note("It was still degraded %s %s.", readable(t.outage), since)
	case t.outage > 0 && t.verdict == engine.Good:
		row.note("It has recovered, but was still degraded %s %s: “%s”", readable(t.outage), since, phrase.Sentence(t.symptom))
	case t.outage > 0:
		row.note("It was still degraded %s %s: %s", readable(t.outage), since, phrase.Sentence(t.symptom))
	case t.relapses:
		row.note("It recovers at times, and then relapses.")
	case t.verdict == engine.Degraded && !t.harmed && t.watched > s.pace.settle:
		row.note("It is still degraded %s %s.", readable(t.watched), since)
	}
	if t.cut && t.verdict != engine.Broken {
		row.note("The run reached its limit %s %s, so the outcome could still change.", readable(t.watched), since)
	}
	for _, st := range r.steps {
		if st.incident.Caveat != "" {
			row.Notes = append(row.Notes, st.incident.Caveat)
		}
	}
	if t.verdict == engine.Broken {
		return
	}
	p := s.script.Cluster.Protocol
	var told []string
	for i, because := range f.Waivers {
		if s.concerns(because) && !slices.Contains(told, because) {
			told = append(told, because)
			row.note("The invariant “%s” is not guaranteed with %s.", story.InvariantTitle(p, f.Waived[i]), story.Waiver(s.script, because))
		}
	}
}

// concerns reports whether the reason for a waiver names a setting that matters here: one that the sandbox offers or fixes, or that
// the configuration has changed. Others, such as Cassandra's gc_grace_seconds, are about operations that the workload lacks.
func (s *Survey) concerns(because string) bool {
	return slices.ContainsFunc(strings.Fields(because), func(word string) bool {
		key, _, ok := strings.Cut(word, "=")
		return ok && (sandbox.SettingName(s.script.Cluster.Protocol, key) != "" || strings.Contains(" "+strings.Join(s.box.Fixes, " "), " "+key+"=") ||
			s.script.Cluster.Setting(key) != s.usual.Setting(key))
	})
}

// fix searches for the row's fix.
func (s *Survey) fix(row *Row, r *result, src story.Source, f *story.Findings) {
	original := &rerun.Original{Script: src.Script, Actions: src.Recording.Actions(), Marks: src.Marks, End: r.worst.at, Sandbox: true}
	search := rerun.NewSearch(original, f, s.bounds)
	for !search.Step(slice) {
		s.spend(slice)
	}
	row.Fix, row.Says = search.Found, search.Says()
}

// noteRecoveries names the other faults from which the row's repair recovers.
func (row *Row) noteRecoveries(others []*result) {
	var titles []string
	for _, r := range others {
		titles = append(titles, "“"+titleOf(r.steps[:len(r.steps)-1])+"”")
	}
	if len(titles) > 0 && !row.Unchecked {
		row.Notes = slices.Insert(row.Notes, 0, "It also ends healthy when this repair follows "+phrase.List(titles, "or")+".")
	}
}

func (row *Row) note(format string, args ...any) {
	row.Notes = append(row.Notes, say.Sprintf(format, args...))
}

func readable(d engine.Duration) string { return d.Rounded().Readable() }
