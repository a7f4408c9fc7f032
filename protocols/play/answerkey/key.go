package answerkey

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Version is the format of keys and submissions.
const Version = 1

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
	Value string `json:"value"` // what the page saves: "B", or "B2" after a revision
	Text  string `json:"text"`
	Hash  string `json:"hash"`
	Right bool   `json:"right,omitempty"`
}

// String returns the key as JSON.
func (k *Key) String() string {
	text, _ := json.Marshal(k) // it has only strings, numbers and booleans
	return string(text)
}

// isItemID reports whether id is safe as part of a file name. Package regexp would make the browser's module larger.
func isItemID(id string) bool {
	return id != "" && !strings.ContainsFunc(id, func(r rune) bool {
		return r != '_' && r != '-' && !unicode.In(r, unicode.L, unicode.M, unicode.N)
	})
}

// Parse reads the output of [Key.String].
func Parse(spec string) (*Key, error) {
	var k Key
	if err := json.Unmarshal([]byte(spec), &k); err != nil {
		return nil, fmt.Errorf("cannot read the lesson's key: %w", err)
	}
	if k.Version != Version {
		return nil, fmt.Errorf("the lesson's key has version %d, but this quorumlab reads version %d", k.Version, Version)
	}
	for _, it := range k.Items {
		if !isItemID(it.ID) || len(it.Wordings) == 0 || !slices.Contains([]Kind{Prediction, Question, Challenge, Written}, it.Kind) {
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
