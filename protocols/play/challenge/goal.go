package challenge

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// This file describes goals and the progress toward them, using engine.Goal.Says and the titles of invariants.

// invariantName names the invariant that an expectation refers to.
func invariantName(p *engine.Protocol, e *scenario.Expect) string {
	title := e.Violated
	for i := range p.Invariants {
		if scenario.ViolationName(p.Invariants[i].Name) == e.Violated {
			title = p.Invariants[i].Title
		}
	}
	for i := range p.Monitors {
		if scenario.ViolationName(p.Monitors[i].Name) == e.Violated {
			title = p.Monitors[i].Title
		}
	}
	for i := range p.Final {
		if scenario.ViolationName(p.Final[i].Name) == e.Violated {
			title = p.Final[i].Title
		}
	}
	return "The invariant “" + title + "”"
}

// describeGoal describes a goal: "In-sync replicas: at least 2", "n3 is the leader for at least 5 s".
func describeGoal(p *engine.Protocol, e *scenario.Expect) string {
	switch {
	case e.Violated != "" && e.Not:
		return invariantName(p, e) + " holds"
	case e.Violated != "":
		return invariantName(p, e) + " is violated"
	case e.Lasting:
		return capitalize(subject(e.Goal) + " for " + target(e))
	case e.Op != "" || e.Goal.Numeric:
		return capitalize(subject(e.Goal) + ": " + target(e))
	}
	return capitalize(e.Goal.Told(e.Not))
}

// subject says what a goal measures, with its window of time if it has one: "success rate for c1 before 10 s".
func subject(g *sim.Goal) string {
	var since, until string
	words, _ := engine.Words(g.Text) // validated by sim.ParseGoal
	for _, w := range words {
		switch at, err := engine.ParseDuration(w.Value); {
		case err != nil || at == 0:
		case w.Key == "since":
			since = seconds(at, false)
		case w.Key == "until":
			until = seconds(at, false)
		}
	}
	says := g.Told(false)
	switch {
	case since != "" && until != "":
		return says + " between " + since + " and " + until
	case since != "":
		return says + " after " + since
	case until != "":
		return says + " before " + until
	}
	return says
}

// target describes the value that a measure or a duration must have: "at least 5 s".
func target(e *scenario.Expect) string {
	switch {
	case e.Op == "" && e.Not:
		return "0"
	case e.Op == "":
		return "more than 0"
	}
	than := map[string]string{">=": "at least ", "<=": "at most ", "=": "exactly ", "!=": "anything but "}
	if e.Not {
		than = map[string]string{">=": "less than ", "<=": "more than ", "=": "anything but ", "!=": "exactly "}
	}
	return than[e.Op] + formatValue(e, e.Amount, false)
}

// A goalState is a snapshot of a goal, with enough detail to describe it without the world.
type goalState struct {
	ok     bool
	got    string    // as returned by Expect.Judge
	number int64     // the value that is compared with the target
	once   bool      // the goal was met at some other time
	last   bool      // only the end of the run counts
	part   *sim.Goal // a weaker form of a yes-or-no goal that was true; nil if none
}

func standing(e *scenario.Expect, w *sim.World) goalState {
	s := goalState{}
	s.ok, s.got = e.Judge(w)
	switch {
	case e.Lasting:
		s.number = max(0, int64(w.Lasting(e.Goal)))
	case e.Goal != nil:
		s.number = e.Goal.Value(w)
	}
	return s
}

// highest returns the value to show as progress: for a value that keeps resetting, its maximum so far.
func highest(e *scenario.Expect, w *sim.World, now int64) int64 {
	switch {
	case e.Lasting:
		return max(0, int64(w.Longest(e.Goal)))
	case e.Op == ">=":
		return e.Goal.Most(w)
	}
	return now
}

// near describes the progress toward a goal: "In-sync replicas: 1 (goal: at least 2)". over is true once the attempt has ended.
// A yes-or-no goal is an arbitrary clause, so its state goes in a prefix.
func near(p *engine.Protocol, e *scenario.Expect, s goalState, over bool) string {
	switch {
	case e.Violated != "":
		return invariantName(p, e) + " " + holds(s.ok == e.Not, over)
	case e.Op != "" || e.Goal.Numeric:
		return capitalize(describeProgress(e, s, over))
	}
	clause := e.Goal.Told(e.Not)
	switch {
	case s.got != "yes" && s.got != "no":
		return capitalize(clause) + " (" + s.got + ")" // why it was not checked
	case s.ok:
		return "True for now: " + clause
	case !over:
		return "Still to achieve: " + clause
	case s.last:
		return "Goal not met at the end: " + clause
	case s.once:
		return "Goal never met together with the others: " + clause
	case s.part != nil && strings.Contains(s.part.Text, " "):
		return "Goal never met: " + clause + ". Closest result: " + s.part.Told(false)
	}
	return "Goal never met: " + clause
}

// met describes a goal that has been achieved, after a label. It stays true if the run goes on and the goal's value changes.
func met(label string, p *engine.Protocol, e *scenario.Expect, s goalState) string {
	switch {
	case e.Violated != "":
		return label + ": t" + describeGoal(p, e)[1:]
	case e.Op == "" && !e.Goal.Numeric:
		return label + ": " + e.Goal.Told(e.Not)
	case s.ok:
		return label + ". " + capitalize(describeProgress(e, s, true))
	}
	return label + ". " + describeGoal(p, e)
}

// holds describes the state of an invariant.
func holds(yes, over bool) string {
	switch {
	case !yes:
		return "is violated"
	case over:
		return "was never violated"
	}
	return "still holds"
}

// describeProgress describes a measure or a duration next to its target.
func describeProgress(e *scenario.Expect, s goalState, over bool) string {
	says, value := subject(e.Goal), formatValue(e, s.number, e.Op == "<=")
	switch {
	case e.Lasting:
		says = "time for which " + says
	case e.Op == ">=" && e.Goal.Falls():
		if says = "longest " + says; !over {
			value += " so far"
		}
	}
	return says + ": " + value + " (goal: " + target(e) + ")"
}

// formatValue formats a goal's value in its unit. up rounds up instead of down.
func formatValue(e *scenario.Expect, v int64, up bool) string {
	if !e.Lasting && e.Goal.Share && e.Amount%tenth == 0 {
		return e.Goal.Amount(tenths(v, up))
	}
	if !e.Lasting && !e.Goal.Timed {
		return e.Goal.Amount(v)
	}
	return seconds(engine.Duration(v), up)
}

const tenth = 1000

// tenths rounds parts per million to a tenth of a percent, down unless up is set: 98.96% must not show as 99%.
func tenths(v int64, up bool) int64 {
	if up {
		v += tenth - 1
	}
	return v - v%tenth
}

// seconds formats a duration for display: 50 ms, 1.25 s, 5 s. It rounds down unless up is set.
func seconds(d engine.Duration, up bool) string {
	if 0 < d && d <= engine.Second-engine.Millisecond {
		if up {
			d += engine.Millisecond - 1
		}
		return strconv.Itoa(int(d/engine.Millisecond)) + " ms"
	}
	if d >= engine.Minute && d%engine.Second == 0 {
		return d.Readable()
	}
	const hundredth = engine.Second / 100
	if up {
		d += hundredth - 1
	}
	whole, part := strconv.Itoa(int(d/engine.Second)), strconv.Itoa(int(100 + d%engine.Second/hundredth))[1:]
	if part = strings.TrimRight(part, "0"); part != "" {
		whole += "." + part
	}
	return whole + " s"
}

// capitalize capitalizes a sentence, unless it starts with a name such as n3 or x.
func capitalize(s string) string {
	first, _, _ := strings.Cut(s, " ")
	if s == "" || s[0] < 'a' || s[0] > 'z' || strings.ContainsAny(first, "0123456789.") || len(first) == 1 && first != "a" {
		return s
	}
	return string(s[0]-'a'+'A') + s[1:]
}
