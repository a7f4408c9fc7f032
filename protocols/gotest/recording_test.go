package gotest

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/history"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/outcome"
)

// checkRecording compares a run's recording with its report.
func checkRecording(t *testing.T, run *Run, result outcome.Kind) *recording.Recording {
	t.Helper()
	r, err := recording.Parse(run.Recording)
	if err != nil {
		t.Fatalf("seed %d: %v", run.Seed, err)
	}
	verdicts := map[outcome.Kind]history.Outcome{outcome.Passed: history.Holds, outcome.Failed: history.Violated, outcome.NotChecked: history.NotChecked}
	v := r.Check()
	if v.Outcome != verdicts[result] || r.Seed != run.Seed {
		t.Errorf("seed %d %s, but the recording of seed %d has %+v", run.Seed, result, r.Seed, v)
	}
	f := run.Finding
	if f == nil {
		return r
	}
	e := r.Explanation
	got, want := []string{e.Title, v.Text, e.Hint, e.Rule, e.Lesson, e.Symptom}, []string{f.Kind, f.Text, f.Hint, f.Rule, f.Lesson, run.Symptom + " The recording stops at this step."}
	for _, c := range e.Citations {
		got = append(got, c.Text)
		// A sentence begins with the server that acts.
		actor, _, _ := strings.Cut(strings.Replace(c.Text, "'", " ", 1), " ")
		if step := r.Steps[r.CitedStep(c)]; step.Host != actor {
			t.Errorf("seed %d: %q cites a step of %q", run.Seed, c.Text, step.Host)
		}
	}
	if want = append(want, sentences(f)...); !slices.Equal(got, want) {
		t.Errorf("seed %d: the recording says\n%q\nand the report\n%q", run.Seed, got, want)
	}
	return r
}

// eachRun makes the runs of a lab one by one, with the fixture's own log turned on.
func eachRun(t *testing.T, lab, tests, bug string, seeds int, visit func(*attempt, *recording.Recording)) {
	t.Helper()
	tr := newTester(t, lab, Options{Run: tests}, "BUG="+bug, "VERBOSE=1")
	for _, name := range tr.names {
		for seed := range uint64(seeds) {
			a, err := tr.try(t.Context(), name, 1+seed)
			must(t, err)
			visit(a, checkRecording(t, a.publish(), a.outcome))
			if t.Failed() {
				t.Fatalf("in %s with seed %d", name, a.seed)
			}
		}
	}
}

var logLine = regexp.MustCompile(`server (\d), term (\d+): (votes for|commits up to|starts an election|wins the election) ?(\d*)$`)

// compareWithLog checks that each of the fixture's lines is at its own host, and that the fields there come to agree with it. The
// fixture prints from its own variables, so this tests their reading by reflection. It returns the number of lines.
func compareWithLog(t *testing.T, r *recording.Recording) (lines int) {
	t.Helper()
	for i, step := range r.Steps {
		for _, e := range step.Events {
			m := logLine.FindStringSubmatch(e.Text)
			if e.Kind != recording.Log || m == nil {
				continue
			}
			lines++
			if step.Host != "s"+m[1] {
				t.Errorf("%q is at %s", e.Text, step.Host)
			}
			want := map[string]string{"term": m[2]}
			switch m[3] {
			case "votes for":
				want["voted for"] = "s" + m[4]
			case "commits up to":
				want["commit"] = m[4]
			case "starts an election":
				want["voted for"], want["role"] = step.Host, "candidate"
			default:
				want["role"] = "leader"
			}
			for name, value := range want {
				if got := shownAround(r, i, name); !slices.Contains(got, value) && !stopsSoon(r, i) {
					t.Errorf("%q at %s, but %s is %q", e.Text, recording.Seconds(step.At), name, got)
				}
			}
		}
	}
	return lines
}

// settling is how many microseconds a field may take to show. A role does so only with the server's next request.
const settling = 2000

// shownAround returns the values that a field of a step's host has just before that step, in it, and shortly after it.
func shownAround(r *recording.Recording, step int, name string) (values []string) {
	for i, s := range r.Steps {
		if s.At > r.Steps[step].At+settling {
			break
		}
		for _, e := range s.Events {
			if s.Host != r.Steps[step].Host || e.Kind != recording.Show || e.Name != name {
				continue
			}
			if i < step {
				values = values[:0]
			}
			values = append(values, e.Text)
		}
	}
	return values
}

// stopsSoon reports whether the recording ends, or a step's host crashes, before its fields have settled.
func stopsSoon(r *recording.Recording, step int) bool {
	until := r.Steps[step].At + settling
	return r.End <= until || slices.ContainsFunc(r.Steps[step:], func(s recording.Step) bool {
		return s.At <= until && s.Is("crash") && s.Host == r.Steps[step].Host
	})
}

// compareLogWithMessages checks the field log: a follower that accepts entries must then show a log that reaches the last of them.
func compareLogWithMessages(t *testing.T, r *recording.Recording) (accepted int) {
	t.Helper()
	for i, step := range r.Steps {
		succeeds := func(e recording.Event) bool {
			return e.Name == "AppendEntries reply" && strings.Contains(e.Text, "Success=true")
		}
		if step.Kind != recording.Receive || !slices.ContainsFunc(step.Events, succeeds) || r.Messages[step.Message-1].Name != "AppendEntries" {
			continue
		}
		var term, leader, prev, prevTerm, entries int
		_, err := fmt.Sscanf(r.Messages[step.Message-1].Detail, "Term=%d LeaderId=%d PrevLogIndex=%d PrevLogTerm=%d len(Entries)=%d",
			&term, &leader, &prev, &prevTerm, &entries)
		must(t, err)
		shown := slices.Concat(shownAround(r, i, "log"), shownAround(r, i, "snapshot"))
		if !slices.ContainsFunc(shown, func(log string) bool { return lastIndex(log) >= prev+entries }) {
			t.Errorf("at %s, %s accepts entries up to %d, but shows %q", recording.Seconds(step.At), step.Host, prev+entries, shown)
		}
		accepted += entries
	}
	return accepted
}

var logEnd = regexp.MustCompile(`(\d+)(:t\d+)?$`)

// lastIndex returns 4 for the log "1-3:t1 4:t2", and for the snapshot "4".
func lastIndex(field string) int {
	m := logEnd.FindStringSubmatch(field)
	if m == nil {
		return 0
	}
	index, _ := strconv.Atoi(m[1])
	return index
}

func TestARecordingShowsTheStateThatTheServersPrint(t *testing.T) {
	t.Parallel()
	for lab, wanted := range map[string][]string{
		"raft":    {"crash", "restart", "partition", "heal", "lost: partition", "lost: loss", "lost: down", "snapshot", "log", "entries"},
		"daemons": {"crash", "restart", "lost: down", "log", "entries"},
	} {
		t.Run(lab, func(t *testing.T) {
			t.Parallel()
			seen := map[string]int{}
			eachRun(t, lab, "", "", (*seeds+1)/2, func(a *attempt, r *recording.Recording) {
				printed := strings.Count(a.output(), ", term ")
				if lines := compareWithLog(t, r); lines == 0 || lines < printed*9/10 { // a crashed server's lines are left out
					t.Errorf("the recording has %d of %d lines", lines, printed)
				}
				seen["entries"] += compareLogWithMessages(t, r)
				for _, step := range r.Steps {
					seen["lost: "+string(step.Reason)]++
					if step.Fault != nil {
						seen[step.Fault.Verb]++
					}
					for _, e := range step.Events {
						seen[e.Name]++
					}
				}
			})
			for _, what := range wanted {
				if seen[what] == 0 {
					t.Errorf("no recording has %q", what)
				}
			}
		})
	}
}

func TestTheRecordingsOfEveryBugAgreeWithTheirReports(t *testing.T) {
	t.Parallel()
	tests := map[string]string{"silent": "Agreement"}
	for _, bug := range unsafeBugs() {
		tests[bug.name] = bug.test + "|Crashes|Snapshots"
	}
	for _, bug := range stuckBugs() {
		tests[bug.name] = "Crashes"
	}
	for bug, test := range tests {
		t.Run(bug, func(t *testing.T) {
			t.Parallel()
			eachRun(t, "raft", test, bug, (*seeds+1)/2, func(a *attempt, r *recording.Recording) {
				for _, field := range []string{"role", "term", "log"} {
					wantMatch(t, "the recording", r.String(), `show "?`+field+`"? `)
				}
				// A server that is stuck under its mutex shows no more, and a leader is known only by its requests.
				if bug != "silent" && (a.finding == nil || a.finding.Says != "") {
					compareWithLog(t, r)
				}
			})
		})
	}
}
