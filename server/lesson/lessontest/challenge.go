package lessontest

import (
	"crypto/sha256"
	"errors"
	"fmt"

	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/play/challenge/challengetest"
	"quorumlab/protocols/scenario"
	"quorumlab/server/lesson"
)

// judgeStep is how many events are judged at a time, and judgeMax how many in all.
const (
	judgeStep = 1 << 14
	judgeMax  = 10_000_000
)

// challenge tries what ships with a challenge on it: the solution must pass; nothing, and each trick, must fail.
func (c *checker) challenge(q *lesson.Challenge) {
	ch := c.begin(q)
	if ch == nil {
		return
	}
	c.trimmed(c.of(q.Figure.Source), q.Counters, q.Hide)
	c.among(q.Tools, "tools", verbs(ch.Start.Cluster.Protocol))
	for _, a := range q.Acts {
		c.actions(ch.Start, a)
	}
	if !q.Impossible {
		if v, err := judge(ch, q.Solve.Source); err != nil || !v.Reached {
			c.problem(q.Solve.Line, "solve: the solution must reach the goal: %s", said(v, err))
		}
	}
	if v, err := judge(ch, ""); err != nil || v.Reached {
		c.problem(q.Line, "challenge %s: doing nothing must not reach the goal: %s", q.Name, said(v, err))
	}
	for i, trick := range q.Tricks {
		v, err := judge(ch, trick.Do.String())
		if err != nil || v.Reached {
			c.problem(trick.Why.Line, "trick %d must not reach the goal: %s", i+1, said(v, err))
		}
	}
}

// begin readies a challenge; nil when it can't be begun, which is told.
func (c *checker) begin(q *lesson.Challenge) *challenge.Challenge {
	s := c.of(q.Figure.Source)
	if s == nil {
		return nil
	}
	rules, err := challenge.Parse(s.script.Cluster.Protocol, q.Rules.Source)
	if err != nil {
		c.problem(within(q.Rules, err), "rules: %v", err)
		return nil
	}
	ch, err := challenge.New(s.script, rules)
	if err != nil {
		c.problem(q.Line, "challenge %s: %v", q.Name, err)
		return nil
	}
	return ch
}

// chance tries random scripts on a challenge: a few where it is known what more of them come to.
func (c *checker) chance(q *lesson.Challenge, known func(challenge, by string) bool) {
	ch := c.begin(q)
	if ch == nil {
		return
	}
	r, err := challengetest.Random(ch, challengetest.SampleSize)
	if err == nil {
		texts := sha256.Sum256([]byte(ch.Start.String() + "\n" + q.Rules.Source))
		if known(q.Name.Source, fmt.Sprintf("%x-%016x", texts[:8], r.Sample)) {
			return
		}
		r, err = challengetest.Random(ch, 0)
	}
	switch {
	case err != nil:
		c.problem(q.Line, "challenge %s: %v", q.Name, err)
	case q.Impossible && r.Passed > 0:
		c.problem(q.Line, "challenge %s is marked impossible, but this script solves it:\n%s", q.Name, r.First)
	case r.Lucky:
		c.problem(q.Line, "challenge %s is too easy: %d of %d random scripts solve it, and fewer than 1%% should. For example:\n%s",
			q.Name, r.Passed, r.Scripts, r.First)
	}
}

// judge judges a script; an error is of one that can't be read.
func judge(ch *challenge.Challenge, text string) (challenge.Verdict, error) {
	t, err := ch.JudgeAttempt(text)
	if err != nil {
		return challenge.Verdict{}, err
	}
	for n := 0; !t.Step(judgeStep); n += judgeStep {
		if n > judgeMax {
			return challenge.Verdict{}, errors.New("the attempt exceeds the event limit")
		}
	}
	return t.Verdict(), nil
}

func said(v challenge.Verdict, err error) string {
	if err != nil {
		return err.Error()
	}
	return v.Text
}

// within is the line of the file at which an error of a text's own line stands; the text begins on the line after its key.
func within(t lesson.Text, err error) int {
	var e *scenario.Error
	if errors.As(err, &e) && e.Line > 0 {
		return t.Line + e.Line
	}
	return t.Line
}
