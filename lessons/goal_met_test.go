package lessons_test

import (
	"math"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/sim"
	"quorumlab/server/lesson"
)

// momentary lists the goals whose challenges ask only that they happen: the cluster recovers afterward. Every other goal must
// stay true until the deadline.
var momentary = map[string][]string{
	"gossip/kill":                  {"dead n3"},
	"raft-beside-paxos/leaderless": {"leaderless >= 430ms"},
	"replicated-log/like-f":        {"stored red = 1"},
	"service-discovery/both-ways":  {"listed c1 i1"},
}

func TestAWonChallengeStaysWonWhenItsRunGoesOn(t *testing.T) {
	for id, l := range withChallenges(t) {
		for _, q := range l.Challenges() {
			if name := id + "/" + q.Name.Source; !q.Impossible {
				t.Run(name, func(t *testing.T) {
					c, solution := solved(t, l, q)
					checkStaysWon(t, c, solution, momentary[name])
				})
			}
		}
	}
}

func TestNoTwoGoalsOfAChallengeReadAlike(t *testing.T) {
	for id, l := range withChallenges(t) {
		for _, q := range l.Challenges() {
			f, _ := l.Figure(q.Figure.Source)
			c, _, err := challenge.ParseTried(q.Rules.Source+"\n----\n\n----\n"+f.Text, all.Protocol)
			if err != nil {
				t.Fatal(err)
			}
			seen := map[[2]string]bool{}
			for i, goal := range c.Rules.Told(c.Start.Cluster.Protocol).Reach {
				// A different amount doesn't tell two goals apart, but being the two ends of a range does.
				subject, _, _ := strings.Cut(goal, ": ")
				key := [2]string{subject, c.Rules.Goals[i].Expect.Op}
				if seen[key] {
					t.Errorf("%s/%s: two goals read %q", id, q.Name.Source, subject)
				}
				seen[key] = true
			}
		}
	}
}

func solved(t *testing.T, l *lesson.Lesson, q *lesson.Challenge) (*challenge.Challenge, []sim.Placed) {
	f, _ := l.Figure(q.Figure.Source)
	c, _, err := challenge.ParseTried(q.Rules.Source+"\n----\n\n----\n"+f.Text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	c, lines, err := c.Chosen(q.Solve.Source)
	if err != nil {
		t.Fatal(err)
	}
	solution, err := c.Actions(lines)
	if err != nil {
		t.Fatal(err)
	}
	return c, solution
}

func checkStaysWon(t *testing.T, c *challenge.Challenge, solution []sim.Placed, momentary []string) {
	if c.Rules.Judge { // there is no run after the verdict, and the lesson's own check wins it
		return
	}
	trial, err := c.JudgeSeeds(solution, 0, 0)
	if err != nil {
		t.Fatal(err)
	}
	for !trial.Step(1 << 14) {
	}
	v := trial.Verdict()
	if !v.Reached {
		t.Fatalf("the solution does not win: %s", v.Text)
	}
	w, err := c.World()
	if err != nil {
		t.Fatal(err)
	}
	undone := map[string]bool{}
	look := func() {
		for _, s := range c.Stands(w) {
			if strings.Contains(s.Near, "Goal met") {
				t.Fatalf("at %v, without a verdict: %s", w.Now(), s.Near)
			}
			if !s.OK && w.Count() > v.Event && !undone[s.Text] {
				if undone[s.Text] = true; !slices.Contains(momentary, s.Text) {
					t.Errorf("it is won at %v, but %q is false at %v: %s", v.At, s.Text, w.Now(), s.Got)
				}
			}
		}
	}
	for _, a := range solution {
		for w.StepTo(a.At) {
			look()
		}
		if err := w.Apply(a.Action); err != nil {
			t.Fatal(err)
		}
	}
	for w.StepTo(sim.Position{At: c.Until(), Place: math.MaxInt32}) {
		look()
	}
	if e := w.Ending(); e != nil && !c.Holds(w) {
		t.Errorf("it is won at %v, but the run fails at %v: %s", v.At, w.Now(), e.Text)
	}
}
