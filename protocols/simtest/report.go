package simtest

import (
	"fmt"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/exact"
)

// How much of a failed run its report shows.
const (
	reportFaults      = 2
	reportEvents      = 6
	reportOutputLines = 10
	reportLineBytes   = 200
)

// report saves a run that did not pass, and describes it.
func (j *job) report(which string, r *recording.Recording, v recording.Verdict, output string) string {
	title, lines := which+": "+v.Title, []string{v.Text}
	if v.Detail != "" {
		lines = append(lines, strings.Split(v.Detail, "\n")...)
	}
	if v.Step == recording.Pending {
		if len(r.Messages) == 0 {
			lines = append(lines,
				"Hosts must connect with Node.DialContext or Node.HTTPClient. The run ends when the function given to Run returns",
				"(here at "+recording.Seconds(r.End)+"), so let it call RandomFaults, sleep, or wait for its clients.")
		} else if r.Seed > 1 {
			lines = append(lines, "If this seed's faults blocked all requests, keep the clients busy until after the faults are repaired.")
		}
		lines = append(lines, lastEvents(r, len(r.Steps)-1)...)
	} else {
		title += " at " + recording.Seconds(r.Steps[v.Step].At)
		lines = append(lines, lastEvents(r, v.Step)...)
		// What follows the failure is noise, unless the verdict depends on it.
		if short, err := r.Until(v.Step); err == nil && short.Check().Text == v.Text {
			r = short
		}
	}
	text := title + "\n  " + strings.Join(lines, "\n  ")
	if printed := programLines(output); len(printed) > 0 {
		text += "\nlast output (the retry prints all of it):"
		for _, line := range printed[max(0, len(printed)-reportOutputLines):] {
			text += "\n  " + recording.Clip(line, reportLineBytes)
		}
	}
	return text + "\n" + j.save(r) + "\nretry: " + j.retryCommand(r.Seed)
}

// lastEvents lists the last faults, logs and field changes up to a step, and the message that began it.
func lastEvents(r *recording.Recording, last int) (lines []string) {
	faults, events := 0, 0
	for i, s := range slices.Backward(r.Steps[:last+1]) {
		add := func(text string) {
			lines = append(lines, recording.Seconds(s.At)+"  "+engine.Plain(recording.Clip(text, reportLineBytes)))
		}
		for _, e := range slices.Backward(s.Events) {
			if events == reportEvents || e.Kind != recording.Log && e.Kind != recording.Show {
				continue
			}
			if events++; e.Kind == recording.Show {
				e.Text = e.Name + " = " + e.Text
			}
			add(s.Host + ": " + e.Text)
		}
		switch {
		case s.Fault != nil && faults < reportFaults:
			faults++
			add(s.Fault.String())
		case s.Kind == recording.Receive && i == last:
			add(describeReceipt(r, &r.Messages[s.Message-1]))
		}
	}
	if len(lines) > 0 {
		lines = append(lines, "last events:")
	}
	slices.Reverse(lines)
	return lines
}

func describeReceipt(r *recording.Recording, m *recording.Message) string {
	text := m.To + " receives " + m.Name + " from " + m.From
	if m.Original > 0 {
		text += " (a TCP retransmission, first sent at " + recording.Seconds(r.Steps[r.Messages[m.Original-1].Sent].At) + ")"
	}
	if m.Detail != "" {
		text += ": " + m.Detail
	}
	return text
}

func (j *job) retryCommand(seed uint64) string {
	words := []string{"go", "test"}
	if info, ok := debug.ReadBuildInfo(); ok && strings.HasSuffix(info.Path, ".test") && info.Main.Path != "" {
		words = append(words, strings.TrimSuffix(info.Path, ".test"))
	}
	for _, name := range []string{"-race", "-tags"} {
		if value := exact.BuildSetting(name); value != "" {
			words = append(words, name+"="+value)
		}
	}
	if words = append(words, "-run", runPattern(j.t.Name()), fmt.Sprint("-simtest.seed=", seed)); exactFlagGiven() {
		words = append(words, fmt.Sprint("-simtest.exact=", j.Exact))
	}
	return shellLine(append(words, userArgs(startArgs)...)...)
}

func shellLine(words ...string) string {
	plain, quoted := regexp.MustCompile(`^[\w./=:,-]+$`), slices.Clone(words)
	for i, word := range words {
		if !plain.MatchString(word) {
			quoted[i] = "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
	}
	return strings.Join(quoted, " ")
}

// totals add up the runs that passed.
type totals struct {
	runs, messages, faults, reads int
	time                          engine.Time
	last                          *recording.Recording
}

func (t *totals) add(r *recording.Recording) {
	t.runs, t.messages, t.time, t.last = t.runs+1, t.messages+len(r.Messages), t.time+r.End, r
	for _, s := range r.Steps {
		if s.Fault != nil && s.Fault.Verb != "heal" && s.Fault.Verb != "restart" {
			t.faults++
		}
	}
	for _, op := range r.Ops {
		if !op.Write && op.Result == recording.OK {
			t.reads++
		}
	}
}

// pass logs what was checked.
func (j *job) pass(t *totals) {
	j.t.Helper()
	checked := "no assertion failed"
	if t.reads > 0 {
		checked += "; " + say.Count(t.reads, "read", "reads") + " checked (" + string(j.Consistency) + ")"
	}
	j.t.Logf("%s passed: %s simulated, %s, %s; %s", say.Count(t.runs, "run", "runs"), recording.Seconds(t.time),
		say.Count(t.messages, "message", "messages"), say.Count(t.faults, "fault", "faults"), checked)
	if *keepFlag {
		fmt.Printf("%s, seed %d: passed\n%s\n", j.t.Name(), t.last.Seed, j.save(t.last))
	}
}
