package main

import (
	"encoding/json"
	"io"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// missingPrefix starts the reason of a test that is skipped for a missing tool, and the line that a make target prints
// in the same case.
const missingPrefix = "missing prerequisite: "

// A result is what one job did.
type result struct {
	job      job
	err      error                     // of the command
	packages map[string]*packageResult // by import path; only for go test
	missing  []string                  // what a make target skipped, and why
}

// A packageResult holds the outcomes of one package's tests. Subtests are named as in Test/subtest.
type packageResult struct {
	outcomes map[string]string // "pass", "fail" or "skip", by test
	missing  []string          // the prerequisites for which tests were skipped
	failed   bool
	output   map[string]*strings.Builder // of the tests that have not ended; "" stands for the package
}

// An event is one line of go test -json; see go doc test2json.
type event struct{ Action, Package, Test, Output string }

// read takes one line of the job's output, and prints what the command would have printed without -json.
func (r *result) read(line string, out io.Writer) {
	var e event
	switch {
	case !r.job.test || json.Unmarshal([]byte(line), &e) != nil:
		if reason, ok := strings.CutPrefix(line, missingPrefix); ok {
			r.missing = append(r.missing, strings.TrimSpace(reason))
		}
		io.WriteString(out, line)
	case e.Package == "": // from the compiler
		io.WriteString(out, e.Output)
	default:
		if r.packages[e.Package] == nil {
			r.packages[e.Package] = &packageResult{outcomes: map[string]string{}, output: map[string]*strings.Builder{}}
		}
		r.packages[e.Package].record(e, out)
	}
}

var (
	progressLine = regexp.MustCompile(`^=== (RUN|PAUSE|CONT|NAME) `)
	missingLine  = regexp.MustCompile(`(?m)^\s+\S+\.go:\d+: ` + missingPrefix + `(.*)`)
	summaryLine  = regexp.MustCompile(`(?m)^(?:ok  |\?   )\t.*\n`)
	resultLine   = regexp.MustCompile(`(?m)^\s*--- FAIL: .*\n`)
)

func (p *packageResult) record(e event, out io.Writer) {
	if p.output[e.Test] == nil {
		p.output[e.Test] = &strings.Builder{}
	}
	if e.Action == "output" && !progressLine.MatchString(e.Output) {
		p.output[e.Test].WriteString(e.Output)
	}
	if e.Action != "pass" && e.Action != "fail" && e.Action != "skip" {
		return
	}
	text := p.output[e.Test].String()
	delete(p.output, e.Test)
	if m := missingLine.FindStringSubmatch(text); m != nil && e.Action == "skip" {
		p.missing = append(p.missing, m[1])
	}
	switch {
	case e.Test != "":
		p.outcomes[e.Test] = e.Action
		if e.Action == "fail" {
			heading := resultLine.FindString(text) // which follows the test's messages in verbose output
			io.WriteString(out, heading+strings.Replace(text, heading, "", 1))
		}
	case e.Action == "fail":
		p.failed = true
		// A timeout or a crash leaves tests without an outcome, and its stack trace in the output of one of them.
		for _, test := range slices.Sorted(maps.Keys(p.output)) {
			io.WriteString(out, p.output[test].String())
		}
		io.WriteString(out, text)
	default:
		io.WriteString(out, summaryLine.FindString(text))
	}
}

// failures returns the failed tests that have no failed subtest, sorted.
func (p *packageResult) failures() []string {
	failed := set{}
	for test, outcome := range p.outcomes {
		if outcome == "fail" {
			failed.add(test)
		}
	}
	for _, test := range failed.sorted() {
		for i, c := range test {
			if c == '/' {
				delete(failed, test[:i])
			}
		}
	}
	return failed.sorted()
}

// exactly is the -run pattern of these tests and subtests.
func exactly(tests []string) string {
	patterns := make([]string, len(tests))
	for i, test := range tests {
		patterns[i] = "^" + strings.ReplaceAll(regexp.QuoteMeta(test), "/", "$/^") + "$"
	}
	return strings.Join(patterns, "|")
}
