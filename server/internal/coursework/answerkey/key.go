package answerkey

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/scenario"
	"quorumlab/server/lesson"
)

// version is the format of keys and submissions.
const version = 1

// A Key lists the items of a lesson, in order.
type Key struct {
	Version int    `json:"version"`
	Items   []Item `json:"items"`
}

// A Kind says how an item is scored.
type Kind string

const (
	Prediction Kind = "prediction" // a point for any answer
	Question   Kind = "question"   // a point for the right answer
	Challenge  Kind = "challenge"  // a point if the replay reaches the goal
	Written    Kind = "written"    // no points
)

// An Item is something in a lesson that a student answers.
type Item struct {
	ID       string    `json:"id"` // the name under which the page saves its answer; an incident adds its number to its block's
	Kind     Kind      `json:"kind"`
	Label    string    `json:"label"`    // "Question 2"
	Wordings []Wording `json:"wordings"` // English first

	// Only a challenge has these.
	Figure     string `json:"figure,omitempty"` // the scenario's name on the site
	Scenario   string `json:"scenario,omitempty"`
	Rules      string `json:"rules,omitempty"`
	Module     string `json:"module,omitempty"`
	Impossible bool   `json:"impossible,omitempty"`
}

// A Wording is an item in one language.
type Wording struct {
	Language string   `json:"language"`
	Ask      string   `json:"ask"`
	Hash     string   `json:"hash"`
	Options  []Option `json:"options,omitempty"`
}

// An Option is one of the answers to choose from.
type Option struct {
	Value string `json:"value"` // see [lesson.Answer.Value]
	Text  string `json:"text"`
	Hash  string `json:"hash"`
	Right bool   `json:"right,omitempty"`
}

// Of returns the key of a lesson with its translations. module names the WebAssembly module that runs a figure. It runs no scenario.
func Of(l *lesson.Lesson, translations []*lesson.Lesson, module func(*lesson.Figure) string) *Key {
	k := &Key{Version: version, Items: itemsOf(l, module)}
	for _, t := range translations {
		for _, translated := range itemsOf(t, func(*lesson.Figure) string { return "" }) {
			if i := slices.IndexFunc(k.Items, func(it Item) bool { return it.ID == translated.ID }); i >= 0 {
				k.Items[i].Wordings = append(k.Items[i].Wordings, translated.Wordings...)
			}
		}
	}
	return k
}

func itemsOf(l *lesson.Lesson, module func(*lesson.Figure) string) []Item {
	items := []Item{}
	// context tells apart items that ask the same, such as "What did you see?".
	add := func(kind Kind, id, label, ask, context string, answers []lesson.Answer) *Item {
		w := Wording{Language: l.Language, Ask: lesson.Plain(ask), Hash: hash(string(kind) + " " + context + " " + ask)}
		for i, a := range answers {
			w.Options = append(w.Options, Option{a.Value(i), lesson.Plain(a.Text.Source), hash(a.Text.Source), a.Right})
		}
		items = append(items, Item{ID: id, Kind: kind, Label: label, Wordings: []Wording{w}})
		return &items[len(items)-1]
	}
	predictions, incidents := 0, 0
	predict := func(id string, ask lesson.Text, answers []lesson.Answer) {
		predictions++
		add(Prediction, id, fmt.Sprint("Prediction ", predictions), ask.Source, "", answers)
	}
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Predict:
			predict(fmt.Sprint("predict-", b.Number), b.Ask, b.Answers())
			if b.Saw.Ask.Source != "" {
				add(Question, fmt.Sprintf("predict-%d-saw", b.Number), fmt.Sprint("Follow-up to prediction ", predictions), b.Saw.Ask.Source, b.Ask.Source, b.Saw.Options)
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
			add(Question, fmt.Sprint("question-", b.Number), fmt.Sprint("Question ", b.Number), b.Ask.Source, "", b.Options)
		case *lesson.Incidents:
			for i := range b.Runs {
				incidents++
				add(Question, fmt.Sprintf("incidents-%d-%d", b.Number, i+1), fmt.Sprint("Incident ", incidents), b.Ask.Source, b.Runs[i].Run.Source, b.Answers(&b.Runs[i]))
			}
		case *lesson.Exercise:
			add(Written, fmt.Sprint("exercise-", b.Number), fmt.Sprint("Written answer ", b.Number), b.Ask.String(), "", nil)
		case *lesson.Challenge:
			if f, ok := l.Figure(b.Figure.Source); ok {
				it := add(Challenge, "challenge-"+b.Name.Source, fmt.Sprint("Challenge ", b.Number), b.Ask.Source, "", nil)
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

// String returns the key as JSON.
func (k *Key) String() string {
	text, _ := json.Marshal(k) // it has only strings, numbers and booleans
	return string(text)
}

// itemID matches the IDs of items, which become part of file names.
var itemID = regexp.MustCompile(`^[\pL\pM\pN_-]+$`)

// Parse reads the output of [Key.String].
func Parse(spec string) (*Key, error) {
	var k Key
	if err := json.Unmarshal([]byte(spec), &k); err != nil {
		return nil, fmt.Errorf("cannot read the lesson's key: %w", err)
	}
	if k.Version != version {
		return nil, fmt.Errorf("the lesson's key has version %d, but this quorumlab reads version %d", k.Version, version)
	}
	for _, it := range k.Items {
		if !itemID.MatchString(it.ID) || len(it.Wordings) == 0 || !slices.Contains([]Kind{Prediction, Question, Challenge, Written}, it.Kind) {
			return nil, fmt.Errorf("the lesson's key is damaged at the item %q", it.ID)
		}
	}
	return &k, nil
}

// Title is the item's label and English text.
func (it *Item) Title() string { return it.Label + ": " + it.Wordings[0].Ask }

// Points is what the item can earn.
func (it *Item) Points() int {
	if it.Kind == Written {
		return 0
	}
	return 1
}
