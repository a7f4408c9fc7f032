package evidence

import (
	"fmt"
	"strings"

	"quorumlab/protocols/analysis/conformance"
)

// Tallies count comparisons by kind and verdict. Times include latencies.
type Tallies struct{ Expectations, Times, Results conformance.Tally }

func tallies(r *conformance.Record) Tallies {
	return Tallies{r.Tally(conformance.Expectation), r.Tally(conformance.Time, conformance.Latency), r.Tally(conformance.Result)}
}

// Tallies counts the case's comparisons.
func (c *Case) Tallies() Tallies { return tallies(c.Record) }

// String gives the expectations' verdicts, and mentions any other difference: "3 of 5 expectations agree (1 differs, 1 unobserved);
// 2 times differ". The total includes unobserved expectations, so "n of n" means that every one was seen to agree.
func (t Tallies) String() string {
	e := t.Expectations
	total := e.Observed() + e.Unobserved
	text := fmt.Sprintf("%d of %s %s", e.Agree, count(total, "expectation"), verb(e.Agree, "agree"))
	var rest, others []string
	if e.Differ > 0 {
		rest = append(rest, fmt.Sprintf("%d %s", e.Differ, verb(e.Differ, "differ")))
	}
	if e.Unobserved > 0 {
		rest = append(rest, fmt.Sprintf("%d unobserved", e.Unobserved))
	}
	if len(rest) > 0 {
		text += " (" + strings.Join(rest, ", ") + ")"
	}
	if t.Times.Differ > 0 {
		others = append(others, count(t.Times.Differ, "time"))
	}
	if t.Results.Differ > 0 {
		others = append(others, count(t.Results.Differ, "result"))
	}
	if len(others) > 0 {
		text += "; " + strings.Join(others, " and ") + " " + verb(t.Times.Differ+t.Results.Differ, "differ")
	}
	return text
}

// Summary is the case in one sentence: "Checked against RabbitMQ 4.2.5: 3 of 3 expectations agree".
func (c *Case) Summary() string { return "Checked against " + c.Program + ": " + c.Tallies().String() }

// Conditions describes how the real runs were made: their number, the client library, the time scale and the lag.
func (c *Case) Conditions() string {
	text := count(c.Runs, "run") + " of " + c.Program
	if c.Client != "" {
		text += " with the client " + c.Client
	}
	if c.Scale > 1 {
		text += fmt.Sprintf(", slowed down %d times; real times are divided by %[1]d.", c.Scale)
	} else {
		text += ", in real time."
	}
	if c.Lag != "" {
		text += " The test runner lagged by at most " + c.Lag + "."
	}
	return text
}

func count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprintf("%d %s", n, noun)
}

// verb conjugates a regular verb for a subject of n things.
func verb(n int, plural string) string {
	if n == 1 {
		return plural + "s"
	}
	return plural
}
