package lessonkey

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/answerkey"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/scenario"
)

// Check reports a challenge that can't be started, as when its engine is missing. It skips programs, so any process may call it.
func Check(k *answerkey.Key, lookup func(name string) *engine.Protocol) error {
	for _, it := range k.Items {
		if program, _ := scenario.CutProgram(it.Scenario); it.Kind == answerkey.Challenge && program == "" {
			if _, err := begin(&it, lookup); err != nil {
				return fmt.Errorf("%s can't be started: %w", it.ID, err)
			}
		}
	}
	return nil
}

// Replayer replays attempts in this process. If a figure is a program, lookup must know the language, and this must be a child process.
func Replayer(lookup func(name string) *engine.Protocol) answerkey.Replayer {
	return func(it *answerkey.Item, actions string) (answerkey.ReplayResult, error) {
		c, err := begin(it, lookup)
		if err != nil {
			return answerkey.ReplayResult{}, fmt.Errorf("%s can't be started: %w", it.ID, err)
		}
		return replay(c, actions), nil
	}
}

func begin(it *answerkey.Item, lookup func(name string) *engine.Protocol) (*challenge.Challenge, error) {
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

func replay(c *challenge.Challenge, actions string) answerkey.ReplayResult {
	display := c.Start.Cluster.Protocol.System.Display
	t, err := c.JudgeAttempt(strings.TrimRight(actions, "\n"))
	if err != nil {
		why := err.Error()
		if e, ok := errors.AsType[*scenario.Error](err); ok {
			why = e.Text
		}
		return answerkey.ReplayResult{End: answerkey.Refused, Why: display(why)}
	}
	for n := 1; !t.Step(answerkey.SliceEvents); n++ {
		if n == answerkey.SlicesMax {
			return answerkey.ReplayResult{End: answerkey.EventLimit}
		}
	}
	v := t.Verdict()
	if v.Reached {
		return answerkey.ReplayResult{End: answerkey.Reached, Run: t.Run()}
	}
	return answerkey.ReplayResult{End: answerkey.Missed, Why: display(cmp.Or(v.Says, v.Text)), Seed: v.Passed, Run: t.Run()}
}
