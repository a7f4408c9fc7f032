package simtest

import (
	"fmt"
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/simtest/internal/exact"
)

// How much of a failed run its report shows.
const (
	reportFaults      = 4
	reportEvents      = 6
	reportOutputLines = 10
	reportLineBytes   = 200
)

// report saves a run that did not pass, and describes it. faults has the lines of a regression test, or is empty.
func (j *job) report(which string, failed *result, faults string) string {
	r, v := failed.recording, failed.verdict
	title, lines := v.Title, []string{v.Text}
	if v.Detail != "" {
		lines = append(lines, strings.Split(v.Detail, "\n")...)
	}
	if v.Step == recording.Pending {
		lines = append(lines, lastEvents(r, len(r.Steps)-1)...)
	} else {
		title += " at " + recording.Seconds(r.Steps[v.Step].At)
		lines = append(lines, lastEvents(r, v.Step)...)
		// What follows the failure is noise, unless the verdict depends on it.
		if short, err := r.Until(v.Step); err == nil && short.Check().Text == v.Text {
			r = short
		}
	}
	if v.Outcome == history.NotChecked && v.Step != recording.Pending {
		title = "not checked: " + title
	}
	if failed.forMutex {
		which += " (rerun in exact mode, because it stopped on a mutex)"
	}
	text := which + ": " + title + "\n  " + strings.Join(lines, "\n  ")
	if printed := programLines(failed.output); len(printed) > 0 {
		text += "\nlast output (the retry prints all of it):"
		for _, line := range printed[max(0, len(printed)-reportOutputLines):] {
			text += "\n  " + recording.Clip(line, reportLineBytes)
		}
	}
	if faults != "" {
		text += "\n" + faults
	}
	return text + "\n" + j.save(r) + "\nretry: " + j.retryCommand(retryFlags(failed)...)
}

func retryFlags(failed *result) []string {
	words := []string{fmt.Sprint("-simtest.seed=", failed.Seed)}
	// After a mutex, exact mode is the surest way back to a failure. But by itself it would not look for a deadlock.
	if exactFlagGiven() || failed.forMutex {
		exact := failed.exact && (!failed.forMutex || failed.failure() != "")
		words = append(words, fmt.Sprint("-simtest.exact=", exact))
	}
	return words
}

// lastEvents lists the last faults, logs and field changes up to a step, and the message that began it.
func lastEvents(r *recording.Recording, last int) (lines []string) {
	faults, events := 0, 0
	failedRequests := map[string]bool{}
	for i, s := range slices.Backward(r.Steps[:last+1]) {
		if s.Fault != nil && faults == reportFaults {
			break
		}
		add := func(text string) {
			lines = append(lines, recording.Seconds(s.At)+"  "+engine.Plain(recording.Clip(text, reportLineBytes)))
		}
		for _, e := range slices.Backward(s.Events) {
			request, _, failed := strings.Cut(e.Text, " failed after ")
			repeats := failed && strings.HasPrefix(request, httpFailureLog) && failedRequests[s.Host+request]
			switch {
			case e.Kind == recording.Log && strings.HasPrefix(e.Text, recording.SaveCrashLog): // it belongs to the crash
				add(s.Host + ": " + e.Text)
			case events == reportEvents || repeats:
			case e.Kind == recording.Log:
				events++
				failedRequests[s.Host+request] = true
				add(s.Host + ": " + e.Text)
			case e.Kind == recording.Show:
				events++
				add(s.Host + ": " + e.Name + " = " + e.Text)
			}
		}
		switch {
		case s.Fault != nil:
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

// retryCommand works in any folder. The package's import path would not, because the test is usually in a nested module.
func (j *job) retryCommand(flags ...string) string {
	if sources, _ := fs.Glob(os.DirFS(startDir), "*_test.go"); len(sources) == 0 { // a binary from go test -c
		binary, _ := os.Executable()
		return "cd " + shellLine(startDir) + " && " +
			shellLine(slices.Concat([]string{binary, "-test.run", runPattern(j.t.Name())}, flags, userArgs(startArgs))...)
	}
	words := []string{"go", "-C", startDir, "test"}
	for _, name := range []string{"-race", "-tags", "-ldflags"} {
		if value := exact.BuildSetting(name); value != "" {
			words = append(words, name+"="+value)
		}
	}
	return shellLine(slices.Concat(words, []string{"-run", runPattern(j.t.Name())}, flags, userArgs(startArgs))...)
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
