package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/survey"
)

// A surveyOf is a survey, and the starting state that it is about.
type surveyOf struct {
	*survey.Survey
	start string
}

// survey continues the survey of a session's cluster, or starts one if the cluster has changed.
func (b *Bridge) survey(d *doc, name string, args []string) error {
	budget, err := budgetOf(args)
	if err != nil {
		return err
	}
	script := b.sessions[name].script
	start := script.Recorded([]scenario.Take{{Until: -1}})
	start.Head = nil
	v, ok := b.surveys[name]
	if text := start.String(); !ok || v.start != text {
		b.dropSurvey(name)
		if v.Survey, err = survey.New(script, bounds()); err != nil {
			return err
		}
		v.start = text
	}
	delete(b.surveys, name) // one that panics cannot be continued
	done := v.Step(budget)
	b.surveys[name] = v
	d.ktrue("more", !done)
	d.kint("done", int64(v.Done))
	d.kint("total", int64(v.Total))
	if done {
		d.kstr("summary", v.Summary())
	}
	d.klist("rows", func() {
		for _, row := range v.Rows {
			d.object(func() { d.surveyRow(row) })
		}
	})
	return nil
}

func (b *Bridge) dropSurvey(name string) {
	if v, ok := b.surveys[name]; ok {
		v.Stop()
		delete(b.surveys, name)
	}
}

func (d *doc) surveyRow(row *survey.Row) {
	d.kstr("title", row.Title)
	d.kstrings("incidents", row.Incidents)
	d.kstr("verdict", row.Verdict)
	d.kstr("label", row.Label)
	d.kstr("answer", row.Answer)
	d.kstr("detail", row.Detail)
	d.kint("runs", int64(row.Runs))
	d.kint("worst", int64(row.Worst))
	if len(row.Notes) > 0 {
		d.kstrings("notes", row.Notes)
	}
	each(d, "counters", row.Counters, func(d *doc, c engine.Counter) { d.counter(&c) })
	d.foundFix(row.Fix, row.Says)
	if row.Text != "" {
		d.ksource("text", row.Text)
	}
}
