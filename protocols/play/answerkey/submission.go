package answerkey

import "slices"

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

func parseSubmission(text string) (s submission, ok bool) {
	all := decodeObject(text)
	list, ok := all["answers"].([]any)
	if !ok || member[float64](all, "version") != Version {
		return s, false
	}
	s.language = member[string](all, "language")
	for _, entry := range list {
		o, ok := entry.(object)
		if !ok {
			continue
		}
		a := answer{
			id: member[string](o, "id"), asked: member[string](o, "asked"),
			choice: member[string](o, "choice"), chose: member[string](o, "chose"), text: member[string](o, "text"),
		}
		if actions, ok := o["actions"].(string); ok {
			a.actions = &actions
		}
		s.answers = append(s.answers, a)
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
