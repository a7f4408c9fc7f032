package evidence

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/recording"
)

// A Gap is a reason why the runs so far prove nothing.
type Gap struct {
	Text   string               // one line
	Advice string               // one or more lines
	Run    *recording.Recording // shows it
}

// Gap returns the most basic gap, or nil. mustReach has the states that some run must have reached.
func (t *Totals) Gap(mustReach []string) *Gap {
	missing := slices.DeleteFunc(slices.Clone(mustReach), func(state string) bool { return t.reached[state] > 0 })
	rules := []func() *Gap{t.handshakesFail, t.noHandlerRuns, t.onlyErrors, t.nothingGetsThrough, t.neverRecovers, t.faultsMissTraffic}
	if len(mustReach) > 0 && len(missing) == 0 && !t.random { // a scripted test may be about an error, and has said so
		rules = []func() *Gap{t.nothingGetsThrough}
	}
	for _, rule := range rules {
		if gap := rule(); gap != nil {
			return gap
		}
	}
	if len(missing) == 0 {
		return nil
	}
	advice := "Try more seeds, a longer run or more load, or script the faults that lead there."
	if states := t.states(); states != "" {
		advice += "\nThe runs reached " + states + "."
	}
	return &Gap{"no run reached " + quoted(missing), advice, t.Last}
}

func (t *Totals) ifIntended() string {
	if t.random {
		return ""
	}
	return "\nIf the test means this to happen, name it in Options.MustReach."
}

func (t *Totals) nothingGetsThrough() *Gap {
	if t.idleRuns < t.runs {
		return nil
	}
	advice := "Keep the clients busy until after the faults are repaired."
	if len(t.idle.run.Messages) == 0 {
		advice = "Hosts must connect with Node.DialContext or Node.HTTPClient. The run ends when the function given to Run returns\n" +
			"(here at " + recording.Seconds(t.idle.run.End) + "), so let it call RandomFaults, sleep, or wait for its clients."
	}
	return &Gap{t.idle.detail, advice, t.idle.run}
}

func (t *Totals) handshakesFail() *Gap {
	for _, h := range t.hosts {
		if h.alert.run != nil && !h.Client && !h.succeeded && !h.calledOthers && h.firstError.run == nil {
			return &Gap{"every TLS handshake between " + h.alert.detail + " and " + h.Name + " failed",
				"A run's clock starts at midnight UTC on 2000-01-01, so a certificate must be valid then: create it inside the run.\n" +
					"Also check its host names, and that the peer trusts it." + t.ifIntended(), h.alert.run}
		}
	}
	return nil
}

func (t *Totals) noHandlerRuns() *Gap {
	for _, h := range t.hosts {
		if h.unrouted.run != nil && !h.succeeded && !h.refused {
			return &Gap{"every response of " + h.Name + " was an error such as " + h.unrouted.detail,
				"No request seems to have reached a handler, so check the path and the method." + t.ifIntended(), h.unrouted.run}
		}
	}
	return nil
}

// onlyErrors leaves tests without random faults alone, because they may be about how a client handles errors.
func (t *Totals) onlyErrors() *Gap {
	i := slices.IndexFunc(t.hosts, func(h *host) bool { return h.firstError.run != nil })
	if i < 0 || !t.random || slices.ContainsFunc(t.hosts, func(h *host) bool { return h.succeeded }) {
		return nil
	}
	first := t.hosts[i].firstError
	return &Gap{"every response was an error, such as " + first.detail + " from " + t.hosts[i].Name,
		"Make a request succeed without faults first.", first.run}
}

func (t *Totals) neverRecovers() *Gap {
	advice := "Its start may wait for something that the crashed process still holds, such as a file lock. Release that when\n" +
		"Node.Context is done, or keep the state in Node.Save." + t.ifIntended()
	for _, h := range t.hosts {
		if h.silent.run != nil && h.succeeded && !h.recovered {
			return &Gap{h.Name + " never responded again after a restart, so nothing checked what it recovers", advice, h.silent.run}
		}
	}
	if t.failedOp.run != nil && !t.opsRecover {
		return &Gap{"no recorded operation succeeded after a restart; one error was: " + engine.Plain(t.failedOp.detail),
			"Check that the clients reconnect, and that a server can start again. " + advice, t.failedOp.run}
	}
	return nil
}

// faultsMissTraffic accepts a test that writes, lets servers crash while they are idle, and then reads.
func (t *Totals) faultsMissTraffic() *Gap {
	if !t.random || t.met > 0 || t.crashBetweenTraffic {
		return nil
	}
	return &Gap{"none of the " + say.Count(t.faults, "fault", "faults") + " met any traffic",
		"Keep the clients busy for as long as RandomFaults runs: let them loop, with a short sleep.", t.Last}
}

// Summary says what the runs did and checked, in one or more lines.
func (t *Totals) Summary() string {
	text := fmt.Sprintf("%s passed: %s simulated, %s, %s", say.Count(t.runs, "run", "runs"), recording.Seconds(t.time),
		say.Count(t.messages, "message", "messages"), say.Count(t.faults, "fault", "faults"))
	if t.faults > 0 {
		text += fmt.Sprintf(" (%d met traffic, %d at a Save)", t.met, t.atSave)
	}
	text += "; no assertion failed"
	if t.reads > 0 {
		text += "; " + say.Count(t.reads, "read", "reads") + " checked (" + string(t.Last.Consistency) + ")"
	}
	if states := t.states(); states != "" {
		text += "\nreached " + states
	}
	if t.idleRuns > 0 {
		text += fmt.Sprintf("\n%s checked nothing, such as seed %d: %s", say.Count(t.idleRuns, "run", "runs"), t.idle.run.Seed, t.idle.detail)
	}
	for _, line := range t.missedSaves {
		text += fmt.Sprintf("\nDo(%q) found no such Save in some run, and crashed the host later", line)
	}
	return text
}

// states lists the named states with the number of runs that reached each.
func (t *Totals) states() string {
	const shown = 20
	var parts []string
	for _, state := range slices.Sorted(maps.Keys(t.reached)) {
		parts = append(parts, fmt.Sprintf("%q in %s", state, say.Count(t.reached[state], "run", "runs")))
	}
	if len(parts) > shown {
		parts = append(parts[:shown], fmt.Sprintf("and %d more", len(parts)-shown))
	}
	return strings.Join(parts, ", ")
}

func quoted(states []string) string {
	parts := make([]string, len(states))
	for i, state := range states {
		parts[i] = fmt.Sprintf("%q", state)
	}
	return strings.Join(parts, " or ")
}
