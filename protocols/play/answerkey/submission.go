package answerkey

import (
	"encoding/json"
	"slices"
)

// An answer is what a student did about one item. It is empty if they did nothing.
type answer struct {
	id, asked     string
	choice, chose string
	text          string
	actions       *string // an attempt may have no actions
}

type submission struct {
	language string
	answers  []answer
}

// Malformed explains the grade of a text that is not a submission.
const Malformed = "The submission is not in the format that a lesson’s page hands in."

// IsSubmission reports whether a text has the format of a submission.
func IsSubmission(text string) bool {
	_, ok := parseSubmission(text)
	return ok
}

// An object is a JSON object whose members are decoded only on request. Struct fields would match names in any case, which a lesson's
// page doesn't. Values of type any would be decoded recursively, and deeply nested junk would overflow a browser's stack.
type object map[string]json.RawMessage

// member returns the zero value for a member that is missing or has another type.
func member[T any](o object, name string) (value T) {
	if json.Unmarshal(o[name], &value) != nil {
		return *new(T)
	}
	return value
}

func parseSubmission(text string) (s submission, ok bool) {
	var all object
	err := json.Unmarshal([]byte(text), &all)
	list := member[[]json.RawMessage](all, "answers")
	if err != nil || list == nil || member[float64](all, "version") != Version {
		return s, false
	}
	s.language = member[string](all, "language")
	for _, entry := range list {
		var o object
		if json.Unmarshal(entry, &o) != nil {
			continue
		}
		s.answers = append(s.answers, answer{
			id: member[string](o, "id"), asked: member[string](o, "asked"),
			choice: member[string](o, "choice"), chose: member[string](o, "chose"),
			text: member[string](o, "text"), actions: member[*string](o, "actions"),
		})
	}
	return s, true
}

// match returns each item's answer. An answer is used once, and an item gets one, so listing every option gains nothing.
func (s submission) match(items []Item) []answer {
	matched, found, left := make([]answer, len(items)), make([]bool, len(items)), slices.Clone(s.answers)
	for _, by := range []struct{ id, text bool }{{true, true}, {false, true}, {true, false}} {
		for i, it := range items {
			if found[i] {
				continue
			}
			j := slices.IndexFunc(left, func(a answer) bool {
				return (!by.id || a.id == it.ID) && (!by.text || slices.ContainsFunc(it.Wordings, func(w Wording) bool { return w.Hash == a.asked }))
			})
			if j >= 0 {
				matched[i], found[i] = left[j], true
				left = slices.Delete(left, j, j+1)
			}
		}
	}
	return matched
}

// options returns the item's options in a language, or else in English.
func (it *Item) options(language string) []Option {
	return it.Wordings[max(0, slices.IndexFunc(it.Wordings, func(w Wording) bool { return w.Language == language }))].Options
}

// among returns the chosen option, or nil if it is gone or revised.
func (a answer) among(options []Option) *Option {
	i := slices.IndexFunc(options, func(o Option) bool { return o.Hash == a.chose })
	if i < 0 {
		i = slices.IndexFunc(options, func(o Option) bool { return o.Value == a.choice })
	}
	if i < 0 {
		return nil
	}
	return &options[i]
}
