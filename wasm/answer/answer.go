// Package answer gives programs what the page shows at the end of a run: the counters, the verdict, and the steps that led to it.
//
// It is the public face of wasm/internal/explain, whose packages work in small budgets so that a page stays responsive. Here each
// call runs to its end, and returns plain data that can be encoded as JSON. [Of] tells one run, which has already happened:
//
//	script, err := scenario.Parse(text, lookup)
//	result, err := scenario.Run(script)
//	card := answer.Of(script, result.Branches[0])
//
// If Kafka has lost an acknowledged record in that run, the card's Verdict is "broken", and its Why has the faults that the loss
// needs, but not the others. [WithFix] also reruns the faults with other settings, in search of one that prevents the loss.
// [Incidents] takes only a script's cluster, tries each fault that the protocol's sandbox offers on it, and returns a row for each.
package answer

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/wasm/internal/explain/story"
	"quorumlab/wasm/internal/explain/survey"
)

// A Card is a run's scoreboard and end card.
type Card struct {
	Verdict  string    `json:"verdict"` // good, degraded or broken; none where the model differs from the script's Deployment
	Label    string    `json:"label"`
	Title    string    `json:"title"`
	Text     string    `json:"text"`
	Counters []Counter `json:"counters"`
	Why      []Step    `json:"why"`

	// Only [WithFix] sets these.
	Fix    *Fix   `json:"fix,omitempty"`
	Reruns string `json:"reruns,omitempty"` // what supports the fix and what it leaves wrong, or that there is none
}

// A Counter is one figure of the scoreboard.
type Counter struct {
	Name  string `json:"name"`
	Value string `json:"value"`
	Note  string `json:"note,omitempty"`
}

// A Step is one of the causal steps that lead to the verdict.
type Step struct {
	Event int         `json:"event"`
	At    engine.Time `json:"microseconds"`
	Text  string      `json:"text"`
}

// Of returns the card for a branch of a script that has been run. It returns nil if the protocol declares no answer, or if the run was
// cut short by a limit.
func Of(script *scenario.Script, branch *scenario.Runner) *Card {
	if script.Cluster.Protocol.Answer == nil {
		return nil
	}
	src := story.Finished(script, branch)
	var teller story.Teller
	o := teller.Outcome(src)
	if o.Kind == "limit" {
		return nil
	}
	card := &Card{Verdict: o.Verdict.String(), Label: o.Label, Title: o.Title, Text: o.Text, Why: []Step{}}
	if o.Doubt != "" {
		card.Verdict = survey.NoVerdict
	}
	card.Counters = countersOf(o.CountersAt(src.Until))
	for _, s := range o.Steps {
		card.Why = append(card.Why, Step{int(s.Event), s.At, s.Text})
	}
	return card
}

// Doubt returns why a branch that has been run without harm says nothing about its script's Deployment, or "" if it does.
func Doubt(script *scenario.Script, branch *scenario.Runner) string {
	src := story.Finished(script, branch)
	return src.Doubt(engine.Good)
}

func countersOf(all []engine.Counter) (counters []Counter) {
	for _, c := range all {
		counters = append(counters, Counter{c.Name, c.Value, c.Note})
	}
	return counters
}
