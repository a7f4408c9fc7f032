package gotest

import "quorumlab/protocols/outcome"

// A Result is the outcome of a package's tests. Its texts have no control characters, other than newlines and tabs in a finding's
// Detail and a run's Output.
type Result struct {
	// Outcome is the worst of the tests'. It is at best "not checked" if anything is Unchecked.
	Outcome   outcome.Kind `json:"outcome"`
	FirstSeed uint64       `json:"first_seed"`
	Tests     []TestResult `json:"tests"` // all that were selected, in the order of the source

	// Unchecked has a sentence for each group of Raft's rules that could not be checked, with the reason and what to do about it.
	Unchecked []string `json:"unchecked,omitempty"`
	Notes     []string `json:"notes,omitempty"` // sentences that change no outcome, such as the line of a busy loop

	CPUSeconds     float64 `json:"cpu_seconds"`     // of all runs, without the build
	VirtualSeconds float64 `json:"virtual_seconds"` // about how long the same runs would take in real time
}

// A TestResult is the outcome of one test over its seeds. A test that the search did not reach, because another failed first, is not
// checked, and has no Run.
type TestResult struct {
	Name    string       `json:"name"`
	Outcome outcome.Kind `json:"outcome"`
	Passed  int          `json:"seeds_passed"`

	// Run is the run with the lowest seed that has the test's outcome. A test that passed has one only if it was the only run of all.
	Run *Run `json:"run,omitempty"`
}

// A Run is one test with one seed.
type Run struct {
	Seed uint64 `json:"seed"`

	// Finding is the first wrong step, or else why the run stopped without a verdict. It is nil if the course's test alone failed.
	Finding *Finding `json:"finding,omitempty"`
	// CoursePassed says that the course's own test passed. With a Finding, it passed although the run was unsafe.
	CoursePassed bool `json:"course_test_passed"`
	// Symptom says what the course's test made of the run, in whole sentences:
	// "The course's test failed at 12.031s: config.go:609: one(7) failed to reach agreement."
	Symptom string `json:"symptom"`

	Output    string `json:"-"` // all that the run printed, as go test -v would show it
	Recording string `json:"-"` // see web/docs/users/recordings.md; "" if no server started
}

// A Finding is the first thing that went wrong in a run.
type Finding struct {
	Kind    string  `json:"kind"`            // a few fixed words in lower case, such as "two votes in one term"
	Seconds float64 `json:"seconds"`         // when it happened, in virtual time
	Text    string  `json:"text"`            // the facts, in a sentence without its period
	Place   string  `json:"place,omitempty"` // the line that took the step, as in "raft.go:214"; Hint names it too

	Rule   string `json:"rule,omitempty"`   // "Figure 2, RequestVote RPC, rule 2: …", in whole sentences
	Lesson string `json:"lesson,omitempty"` // the name of the lesson that teaches the rule, such as "elections"
	Hint   string `json:"hint,omitempty"`   // what to change, in whole sentences
	Detail string `json:"detail,omitempty"` // stack traces

	// Why has the steps that led to it, in order. Each line gives the time in seconds, and says what happened.
	Why []string `json:"why,omitempty"`
}
