package answerkey

import "slices"

// Choices that are not options.
const (
	dontKnow   = "?"
	impossible = "impossible"
)

const noAnswer = "No answer."

// A Result is the outcome of one item. An item that has passed earns its [Item.Points].
type Result struct {
	Passed bool
	Text   string // the answer, or what went wrong
	Replay string // see [ReplayResult.Run]
	CutOff bool   // see [CutOff]
}

// Grade sends the result of each item, in order. A text that is not a submission answers nothing. It stops at an error from replay.
func (k *Key) Grade(text string, replay Replayer, send func(*Item, Result)) error {
	s, _ := parseSubmission(text)
	for i, a := range s.match(k.Items) {
		it := &k.Items[i]
		r := it.score(a, s.language)
		if it.Kind == Challenge && a.choice != impossible && a.actions != nil {
			replayed, err := replay(it, *a.actions)
			if err != nil {
				return err
			}
			r = replayed.score()
		}
		send(it, r)
	}
	return nil
}

// score grades everything but an attempt at a challenge.
func (it *Item) score(a answer, language string) Result {
	switch {
	case it.Kind == Written && a.text != "":
		return Result{Passed: true, Text: a.text}
	case it.Kind == Challenge && a.choice == impossible && it.Impossible:
		return Result{Passed: true, Text: "Correct: it can’t be done."}
	case it.Kind == Challenge && a.choice == impossible:
		return Result{Text: "Incorrect: the student said that it can’t be done."}
	case it.Kind == Written || it.Kind == Challenge || a.choice == "":
		return Result{Text: noAnswer}
	}
	options, guess := it.options(language), it.Kind == Prediction
	switch chosen := a.among(options); {
	case len(options) == 0:
		return Result{Passed: guess, Text: "Guess: " + a.text}
	case a.choice == dontKnow:
		return Result{Passed: guess, Text: "“I don’t know.”"}
	case chosen == nil:
		return Result{Passed: guess, Text: "The chosen option is no longer in the lesson."}
	case chosen.Right:
		return Result{Passed: true, Text: "Correct: “" + chosen.Text + "”"}
	default:
		right := options[max(0, slices.IndexFunc(options, func(o Option) bool { return o.Right }))]
		return Result{Passed: guess, Text: "Incorrect: “" + chosen.Text + "”. The answer is “" + right.Text + "”"}
	}
}
