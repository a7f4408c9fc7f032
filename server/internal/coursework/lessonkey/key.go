// Package lessonkey makes a lesson's [answerkey.Key], and replays attempts at its challenges for the command line.
package lessonkey

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/play/answerkey"
	"quorumlab/protocols/scenario"
	"quorumlab/server/lesson"
)

// Of returns the key of a lesson with its translations. module names the WebAssembly module that runs a figure. It runs no scenario.
func Of(l *lesson.Lesson, translations []*lesson.Lesson, module func(*lesson.Figure) string) *answerkey.Key {
	k := &answerkey.Key{Version: answerkey.Version, Items: itemsOf(l, module)}
	for _, t := range translations {
		for _, translated := range itemsOf(t, func(*lesson.Figure) string { return "" }) {
			if i := slices.IndexFunc(k.Items, func(it answerkey.Item) bool { return it.ID == translated.ID }); i >= 0 {
				k.Items[i].Wordings = append(k.Items[i].Wordings, translated.Wordings...)
			}
		}
	}
	return k
}

func itemsOf(l *lesson.Lesson, module func(*lesson.Figure) string) []answerkey.Item {
	items := []answerkey.Item{}
	// context tells apart items that ask the same, such as "What did you see?".
	add := func(kind answerkey.Kind, id, label, ask, context string, answers []lesson.Answer) *answerkey.Item {
		w := answerkey.Wording{Language: l.Language, Ask: lesson.Plain(ask), Hash: hash(string(kind) + " " + context + " " + ask)}
		for i, a := range answers {
			option := answerkey.Option{Value: a.Value(i), Text: lesson.Plain(a.Text.Source), Hash: hash(a.Text.Source), Right: a.Right}
			w.Options = append(w.Options, option)
		}
		items = append(items, answerkey.Item{ID: id, Kind: kind, Label: label, Wordings: []answerkey.Wording{w}})
		return &items[len(items)-1]
	}
	predictions, incidents := 0, 0
	predict := func(id string, ask lesson.Text, answers []lesson.Answer) {
		predictions++
		add(answerkey.Prediction, id, fmt.Sprint("Prediction ", predictions), ask.Source, "", answers)
	}
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Predict:
			if !b.Counts() {
				continue
			}
			predict(fmt.Sprint("predict-", b.Number), b.Ask, b.Answers())
			if b.Saw.Ask.Source != "" {
				add(answerkey.Question, fmt.Sprintf("predict-%d-saw", b.Number), fmt.Sprint("Follow-up to prediction ", predictions), b.Saw.Ask.Source, b.Ask.Source, b.Saw.Options)
			}
		case *lesson.Draws:
			if len(b.Options) > 0 {
				predict(fmt.Sprint("draws-", b.Number), b.Ask, b.Answers())
			}
		case *lesson.Experiment:
			if b.Ask.Source != "" {
				predict(fmt.Sprint("experiment-", b.Number), b.Ask, nil)
			}
		case *lesson.Question:
			add(answerkey.Question, fmt.Sprint("question-", b.Number), fmt.Sprint("Question ", b.Number), b.Ask.Source, "", b.Options)
		case *lesson.Incidents:
			for i := range b.Runs {
				incidents++
				add(answerkey.Question, fmt.Sprintf("incidents-%d-%d", b.Number, i+1), fmt.Sprint("Incident ", incidents), b.Ask.Source, b.Runs[i].Run.Source, b.Answers(&b.Runs[i]))
			}
		case *lesson.Exercise:
			add(answerkey.Written, fmt.Sprint("exercise-", b.Number), fmt.Sprint("Written answer ", b.Number), b.Ask.String(), "", nil)
		case *lesson.Challenge:
			if f, ok := l.Figure(b.Figure.Source); ok {
				it := add(answerkey.Challenge, "challenge-"+b.Name.Source, fmt.Sprint("Challenge ", b.Number), b.Ask.Source, "", nil)
				it.Figure = f.Attributes(l.ID)["scenario"]
				it.Scenario, it.Rules, it.Module, it.Impossible = withoutOutput(f.Text), b.Rules.Source, module(f), b.Impossible
			}
		}
	}
	return items
}

// hash ignores formatting and line breaks.
func hash(markdown string) string {
	sum := sha256.Sum256([]byte(lesson.Plain(markdown)))
	return fmt.Sprintf("%x", sum[:4])
}

// withoutOutput removes a scenario's recorded output, which can be large.
func withoutOutput(text string) string {
	_, lines := scenario.CutProgram(text)
	if i := strings.Index(lines, "\n----\n"); i >= 0 {
		return text[:len(text)-len(lines)+i+1]
	}
	return text
}
