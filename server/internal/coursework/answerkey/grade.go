package answerkey

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
)

// A replay takes at most slicesMax steps of sliceEvents events, here and in the browser.
const (
	sliceEvents = 2000
	slicesMax   = 5000
)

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
	Replay string // the scenario of a challenge's run
}

// Check reports a challenge that can't be started, as when its engine is missing. It skips programs, so any process may call it.
func (k *Key) Check(lookup func(name string) *engine.Protocol) error {
	for _, it := range k.Items {
		if program, _ := scenario.CutProgram(it.Scenario); it.Kind == Challenge && program == "" {
			if _, err := it.begin(lookup); err != nil {
				return fmt.Errorf("%s can't be started: %w", it.ID, err)
			}
		}
	}
	return nil
}

// Grade sends the result of each item, in order. A text that is not a submission answers nothing. An error is never the text's fault.
// If a figure is a program, lookup must know the language, and only a child process may call Grade.
func (k *Key) Grade(text string, lookup func(name string) *engine.Protocol, send func(*Item, Result)) error {
	s, _ := parseSubmission(text)
	for i, a := range s.match(k.Items) {
		it := &k.Items[i]
		r := it.score(a, s.language)
		if it.Kind == Challenge && a.choice != impossible && a.actions != nil {
			c, err := it.begin(lookup)
			if err != nil {
				return fmt.Errorf("%s can't be started: %w", it.ID, err)
			}
			r = replay(c, *a.actions)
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

func (it *Item) begin(lookup func(name string) *engine.Protocol) (*challenge.Challenge, error) {
	start, err := scenario.Parse(it.Scenario, lookup)
	if err != nil {
		return nil, err
	}
	rules, err := challenge.Parse(start.Cluster.Protocol, it.Rules)
	if err != nil {
		return nil, err
	}
	return challenge.New(start, rules)
}

func replay(c *challenge.Challenge, actions string) Result {
	display := c.Start.Cluster.Protocol.System.Display
	t, err := c.JudgeAttempt(strings.TrimRight(actions, "\n"))
	if err != nil {
		why := err.Error()
		if e, ok := errors.AsType[*scenario.Error](err); ok {
			why = e.Text
		}
		return Result{Text: "The attempt can’t be replayed: " + display(why)}
	}
	for n := 1; !t.Step(sliceEvents); n++ {
		if n == slicesMax {
			return Result{Text: "The replay was stopped at the event limit."}
		}
	}
	v := t.Verdict()
	r := Result{Passed: v.Reached, Text: "The replay reaches the goal.", Replay: t.Run()}
	switch why := display(cmp.Or(v.Says, v.Text)); {
	case v.Reached:
	case v.Passed > 0:
		r.Text = fmt.Sprintf("The replay misses the goal on hidden seed %d: %s", v.Passed, why)
	default:
		r.Text = "The replay misses the goal: " + why
	}
	return r
}
