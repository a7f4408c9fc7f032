package conformance

import (
	"strconv"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// Values with a special meaning.
const (
	Never      = "never"       // a time: it did not happen
	noResponse = "no response" // a result: the operation is still open
)

// FormatBool returns "yes" or "no".
func FormatBool(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// FormatDuration rounds a duration to the precision of a measurement: "31.2s", "1.05s", "183ms".
func FormatDuration(d engine.Duration) string {
	t, unit := time.Duration(d)*time.Microsecond, time.Millisecond
	switch {
	case t >= 10*time.Second:
		unit = 100 * time.Millisecond
	case t >= time.Second:
		unit = 10 * time.Millisecond
	}
	return t.Round(unit).String()
}

// FormatGoal returns the value of a goal as text.
func FormatGoal(g *sim.Goal, v int64) string {
	switch {
	case !g.Numeric:
		return FormatBool(v != 0)
	case g.Timed:
		return FormatDuration(engine.Duration(v))
	}
	return g.Amount(v)
}

// FormatResult returns an operation's result as text. Of a failure it keeps only the kind, because each program words its own errors.
// A result that is worded as the real program words it can have a method Verbatim, whose text is then compared in full.
func FormatResult(out any) string {
	switch out := out.(type) {
	case nil:
		return noResponse
	case interface{ Verbatim() string }:
		return out.Verbatim()
	case engine.Refusal, engine.Unsure:
		return engine.Hyphens(engine.KindOf(out))
	}
	return engine.Print(out)
}

// ParseDuration is the inverse of FormatDuration. It reports false for Never.
func ParseDuration(text string) (engine.Duration, bool) {
	t, err := time.ParseDuration(text)
	return engine.Duration(t / time.Microsecond), err == nil
}

// parseGoal is the inverse of FormatGoal.
func parseGoal(g *sim.Goal, text string) (int64, bool) {
	switch {
	case !g.Numeric:
		if text == FormatBool(true) {
			return 1, true
		}
		return 0, text == FormatBool(false)
	case g.Timed:
		d, ok := ParseDuration(text)
		return int64(d), ok
	case g.Share:
		share, err := engine.ParsePerMillion(text)
		return int64(share), err == nil
	}
	v, err := strconv.ParseInt(text, 10, 64)
	return v, err == nil
}
