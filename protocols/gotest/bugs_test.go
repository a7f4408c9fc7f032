package gotest

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/outcome"
)

func TestTheCorrectFixturePassesWithEverythingChecked(t *testing.T) {
	t.Parallel()
	for lab, tests := range map[string]int{"raft": 5, "daemons": 1} {
		r := searchLab(t, lab, Options{Seeds: *seeds, Parallel: 2})
		wantPass(t, r)
		short := slices.ContainsFunc(r.Tests, func(test TestResult) bool { return test.Passed != *seeds || test.Run != nil })
		if short || len(r.Tests) != tests || len(r.Notes) > 0 || r.CPUSeconds <= 0 || r.VirtualSeconds < float64(*seeds) {
			t.Errorf("%s: want %d tests with %d seeds each, and no notes; got %s", lab, tests, *seeds, describe(r))
		}
	}
}

// An unsafeBug breaks a rule of Raft.
type unsafeBug struct {
	name, test string // the test is one in which it shows often
	kind       string
	line       string // how the line of its Place ends; "" if there is no such line
	why        string // a regular expression for the lines of Why, without their times and joined by spaces
	daemons    bool   // the other lab shows it too
}

// A finding names the line that changed the state. The lines below do so on behalf of a wrong one.
const (
	setsCommit = "rf.committedIdx = index"
	setsVote   = "rf.hard.voteFor = args.CandidateId"
	cutsLog    = "j.entries = j.entries[:index-j.snapshotIndex] }"
)

func unsafeBugs() []unsafeBug {
	return []unsafeBug{
		{"truncate", "Snapshots", "acknowledged entries removed", cutsLog, `acknowledges entries up to .* receives s\d's request.* removes entr`, false},
		{"old-term", "Crashes", "old entry committed by counting", setsCommit, `appends entry .* begins to lead .* advances its commit index`, false},
		{"unsaved-vote", "Election", "vote not saved", setsVote, `receives s\d's RequestVote .* only in memory`, true},
		{"stale-votes", "Unreliable", "leader without a majority", "rf.role = leader",
			`the reply is delayed.* from s\d, which is for term \d+ and not .* as the leader`, false},
		{"longer-log", "Agreement", "vote for an outdated log", setsVote, `asks s\d for its vote .* grants it, though its own log`, false},
		{"match-index", "Agreement", "committed without a majority", "rf.nextIndex[peer] = match, match+1",
			`sends AppendEntries .* success for that request. It does not cover .* advances its commit index`, false},
		{"vote-reset", "Crashes|Unreliable", "two votes in one term", "wrong: vote-reset",
			`(grants s\d its vote|a vote for itself).* clears votedFor.* grants s\d its vote`, false},
		{"term-back", "Unreliable", "term decreased", "wrong: term-back", `sends \w+ to .* gets s\d's reply.* lowers its term`, false},
		{"deposed-leader", "Election", "leader without a majority", "", `leads term .* should be a follower.* sends AppendEntries`, false},
		{"follower-commit", "Agreement", "follower committed too far", setsCommit, `receives s\d's request.* advances its commit index`, false},
		{"no-consistency-check", "Crashes", "entries appended to a log that does not match", cutsLog, `appends entry .* receives s\d's request.* now has`, false},
		{"blind-append", "Agreement", "entry at the wrong index", cutsLog, `receives s\d's request.* with the wrong entry`, false},
		{"unsaved-entries", "Agreement", "entries not saved", cutsLog, `saves for the last time.* only in memory`, true},
		{"forgets-vote", "Crashes", "term or vote lost in a restart", "", `vote.* crashes.* restarts in term \d+, with a vote for nobody`, true},
		{"forgets-log", "Crashes", "log lost in a restart", "", `saves its state.* crashes.* restarts .* its log is empty`, true},
		{"stale-snapshot", "Snapshots", "entries lost to a snapshot", "wrong: stale-snapshot", `sends InstallSnapshot .* removes entr`, false},

		// These only keep the course's test from reaching agreement.
		{"no-backup", "Agreement", "follower never catches up", "", `with prevLogIndex \d+\. .* rejection.* tries again`, false},
		{"slow-backup", "Unreliable", "follower catches up too slowly", "", `first rejection.* gets the last`, false},
		{"no-self-count", "Agreement|Crashes", "entry never committed", "", `acknowledgement .* makes a majority, but`, false},
		{"endless-snapshot", "Snapshots", "snapshot sent forever", "", `first reply to a snapshot.* gets the last`, false},
		{"lazy-follower", "Agreement", "entry never applied", "", `advances its commit index`, false},
		{"parallel-apply", "Agreement", "applied out of order", "", `sends entry \d+ on applyCh.* sends entry \d+ on applyCh`, false},
		{"apply-index", "Agreement", "applied with the wrong index", "", `on applyCh with the index 0`, false},
	}
}

// A stuckBug ends a run, or keeps it from ending.
type stuckBug struct{ name, kind, line, text, symptom string }

func stuckBugs() []stuckBug {
	return []stuckBug{
		{"relock", "deadlock", "wrong: relock", `^s\d waits at .* by the same goroutine`, "would hang"},
		{"no-unlock", "deadlock", "", `by a goroutine that has ended`, "would hang"},
		{"locked-call", "deadlock", "wrong: locked-call", `waits for an RPC at`, "would hang"},
		{"endless", "endless loop", "wrong: endless", `never leaves the loop`, "would hang"},
		{"panic", "panic", "wrong: panic", `^s\d panics at follower.go:\d+: runtime error: index out of range`, "ended at .* with panic: runtime error"},
	}
}

func TestEveryBugOfTheFixtureIsTested(t *testing.T) {
	tested := []string{"busy", "recursion", "silent", "litter", "socket", "lower-case"}
	for _, bug := range unsafeBugs() {
		tested = append(tested, bug.name)
	}
	for _, bug := range stuckBugs() {
		tested = append(tested, bug.name)
	}
	for _, text := range readTree(t, labDir("raft")) {
		for _, m := range regexp.MustCompile(`// wrong: (\S+)`).FindAllStringSubmatch(text, -1) {
			if !slices.Contains(tested, m[1]) {
				t.Errorf("no test turns on %s", m[1])
			}
		}
	}
}

// find returns the first run whose finding is of the bug's own kind. In some runs, a bug breaks another rule first.
func (bug unsafeBug) find(t *testing.T, lab, test string) *Run {
	t.Helper()
	tr := newTester(t, lab, Options{Run: test}, "BUG="+bug.name)
	tr.Seeds = seedsMax
	var others []string
	for range 25 {
		r, err := tr.search(t.Context())
		must(t, err)
		run := failedRun(t, r)
		if run.Finding != nil && run.Finding.Kind == bug.kind && regexp.MustCompile(bug.why).MatchString(whyText(run.Finding)) {
			return run
		}
		others, tr.Seed = append(others, describe(r)), run.Seed+1
	}
	t.Fatalf("no run has %q because of %s; the first failures were\n%s", bug.kind, bug.why, strings.Join(others[:3], "\n"))
	return nil
}

// sentences returns the lines of Why without their times.
func sentences(f *Finding) (all []string) {
	for _, line := range f.Why {
		_, sentence, _ := strings.Cut(line, "s ")
		all = append(all, sentence)
	}
	return all
}

func whyText(f *Finding) string { return strings.Join(sentences(f), " ") }

func TestEachUnsafeBugIsNamedWithItsLineRuleAndCauses(t *testing.T) {
	t.Parallel()
	for _, bug := range unsafeBugs() {
		t.Run(bug.name, func(t *testing.T) {
			t.Parallel()
			bug.check(t, bug.find(t, "raft", bug.test))
			if bug.daemons {
				bug.check(t, bug.find(t, "daemons", ""))
			}
		})
	}
}

func (bug unsafeBug) check(t *testing.T, run *Run) {
	t.Helper()
	f := run.Finding
	if bug.line != "" {
		if want := lineWith(t, bug.line); f.Place != want || !strings.Contains(f.Hint, want) {
			t.Errorf("want the place %s, got %q and the hint %q", want, f.Place, f.Hint)
		}
	}
	if bug.name == "truncate" { // its line calls a helper
		wantMatch(t, "the hint", f.Hint, ", called from "+lineWith(t, "wrong: truncate")+", removed")
	}
	wantMatch(t, "the rule", f.Rule, `^(Figure (2|3|13),|§[\d.]+:) .*\.$`)
	wantMatch(t, "the text", f.Text, `^s\d .*[^.]$`)
	wantMatch(t, "the hint", f.Hint, `\.$`)
	if _, err := os.Stat("../../lessons/" + f.Lesson); err != nil || f.Lesson == "" {
		t.Errorf("there is no lesson %q", f.Lesson)
	}
	latest := 0.0
	for _, line := range f.Why {
		text, _, _ := strings.Cut(line, "s ")
		at, err := strconv.ParseFloat(text, 64)
		if err != nil || at < latest || at > f.Seconds+0.0011 {
			t.Errorf("the steps are not in order up to %vs: %q", f.Seconds, f.Why)
		}
		latest = at
	}
	if says := strings.Contains(run.Symptom, "passed, although this run was unsafe"); says != run.CoursePassed {
		t.Errorf("CoursePassed is %v, but the symptom is %q", run.CoursePassed, run.Symptom)
	}
	checkRecording(t, run, outcome.Failed)
}

func TestABugThatTheCoursesTestMissesFailsOnlyWithTheChecks(t *testing.T) {
	t.Parallel()
	run := failedRun(t, searchLab(t, "raft", Options{Run: "Election"}, "BUG=unsaved-vote"))
	if !run.CoursePassed || !strings.Contains(run.Output, "--- PASS: TestElectionA") {
		t.Errorf("want the course's test to pass, got %q and the output\n%s", run.Symptom, run.Output)
	}
	r := searchLab(t, "raft", Options{Run: "Election", NoChecks: true}, "BUG=unsaved-vote")
	wantPass(t, r)
	wantMatch(t, "the notes", strings.Join(r.Notes, "\n"), "were not checked, because of -no-checks")
	if run := r.Tests[0].Run; run.Finding != nil || run.Symptom != "The course's test passed." {
		t.Errorf("want only the course's verdict, got %s", describe(r))
	}
}

func TestWithoutAFindingTheCoursesOwnFailureIsReported(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		bug     string
		options Options
		symptom string
	}{
		{"silent", Options{Run: "Election"}, `raft_test.go:\d+: the term went from \d+ to \d+ without a fault\.$`},
		{"blind-append", Options{Run: "Agreement", NoChecks: true}, `s: apply error: server \d applied `},
	} {
		c.options.Seeds = seedsMax
		run := failedRun(t, searchLab(t, "raft", c.options, "BUG="+c.bug))
		if run.Finding != nil || run.CoursePassed {
			t.Errorf("%s: want the course's test alone to fail, got %+v", c.bug, run.Finding)
		}
		wantMatch(t, "the symptom of "+c.bug, run.Symptom, `^The course's test failed at \d+\.\d{3}s: `, c.symptom)
		checkRecording(t, run, outcome.Failed)
	}
}

func TestADeadlockALoopOrAPanicIsNamedWithItsLine(t *testing.T) {
	t.Parallel()
	for _, bug := range stuckBugs() {
		for _, lab := range []string{"raft", "daemons"} {
			if lab == "daemons" && bug.name == "relock" { // its leaders crash, and never step down
				continue
			}
			t.Run(bug.name+"/"+lab, func(t *testing.T) {
				t.Parallel()
				run := failedRun(t, searchLab(t, lab, Options{Run: "Election|Restarts", Seeds: seedsMax}, "BUG="+bug.name))
				f := run.Finding
				if f == nil || f.Kind != bug.kind {
					t.Fatalf("want %q, got %+v and %q", bug.kind, f, run.Symptom)
				}
				if want := bug.place(t); f.Place != want || !strings.Contains(f.Text, want) {
					t.Errorf("want the place %s, got %q in %q", want, f.Place, f.Text)
				}
				wantMatch(t, "the text", f.Text, bug.text)
				wantMatch(t, "the symptom", run.Symptom, bug.symptom)
				wantMatch(t, "the stack trace", f.Detail, `(?m)^raft\.\(\*Raft\)\.\w+ at \w+\.go:\d+$`)
				if strings.Contains(f.Detail, "hooks") {
					t.Errorf("the stack trace shows the hooks:\n%s", f.Detail)
				}
				checkRecording(t, run, outcome.Failed)
			})
		}
	}
}

// place returns the bug's line. For a missing Unlock, that is the Lock, three lines before the return.
func (bug stuckBug) place(t *testing.T) string {
	if bug.line != "" {
		return lineWith(t, bug.line)
	}
	file, line, _ := strings.Cut(lineWith(t, "wrong: "+bug.name), ":")
	n, _ := strconv.Atoi(line)
	return file + ":" + strconv.Itoa(n-3)
}

func TestTheCoursesWarningOfALowerCaseFieldComesFirst(t *testing.T) {
	t.Parallel()
	r := searchLab(t, "raft", Options{Run: "Election"}, "BUG=lower-case")
	run := failedRun(t, r)
	wantMatch(t, "the notes", strings.Join(r.Notes, "\n"), "printed: labgob error: lower-case field term")
	wantMatch(t, "the hint", run.Finding.Hint, "capital letter: labgob error")
	wantMatch(t, "the text", run.Finding.Text, `^s0 panics at side_effects.go`)
	wantMatch(t, "the symptom", run.Symptom, "ended at .* with panic: in Make")
}

func TestABusyLoopPassesWithANote(t *testing.T) {
	t.Parallel()
	r := searchLab(t, "raft", Options{Run: "Election", Seeds: 2}, "BUG=busy")
	wantPass(t, r)
	if len(r.Notes) != 1 || !strings.Contains(r.Notes[0], "The loop at "+lineWith(t, "wrong: busy")+" never waits") {
		t.Errorf("want one note with the loop's line, got %q", r.Notes)
	}
}

func TestTheCPULimitIsNoVerdictAndNamesTheLine(t *testing.T) {
	t.Parallel()
	r := searchLab(t, "raft", Options{Run: "Election", Seeds: seedsMax, CPULimit: time.Second}, "BUG=recursion")
	run := r.Tests[0].Run
	if r.Outcome != outcome.NotChecked || run == nil || run.Seed != 1 || run.Finding == nil || run.Finding.Kind != "CPU limit reached" {
		t.Fatalf("want the first seed to reach the limit, got %s", describe(r))
	}
	if want := lineWith(t, "wrong: recursion"); run.Finding.Place != want || r.CPUSeconds > 3 {
		t.Errorf("want a stop at %s after 1 s, got %q after %v s", want, run.Finding.Place, r.CPUSeconds)
	}
	checkRecording(t, run, outcome.NotChecked)
}
