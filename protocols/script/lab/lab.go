// Package lab grades a program against the checks of a lab. web/docs/users/writing-labs.md describes their format.
//
// The teacher's code is compiled as a separate module, so a submission can't redefine what it uses. The package does not import the
// evaluator; the lookup function brings it.
package lab

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script/internal/program"
)

// Limits of a lab.
const (
	checksMax = 30
	seedsMax  = 1000
	pointsMax = 1000

	partsMax = 50 // of one check
)

// A Lab is the checks of a lab.
type Lab struct {
	Code   string // the teacher's module; it always has a class Check, so that a submission can't assume a kinder network
	Checks []Check

	shared string // the teacher's code and the functions that generators share, on their lines of the checks
}

// A Check is one test, or one part of a test.
type Check struct {
	Name, Title string
	Advice      string // shown if it fails
	Added       string // its comment "Added DATE: REASON", if the part is newer than the lab
	Points      int
	Seeds       int // 0 for a search
	Line        int

	Scenario  string   // "" if it is generated
	Generator string   // the function that generates it, after empty lines that keep it on its lines of the checks
	Stages    []string // the bounds of each search

	Also   []Check // further parts, which must all pass too
	Secret bool    // it repeats the other tests' runs with seeds that are derived from the secret
}

// parts returns the check itself and its further parts.
func (c *Check) parts() []Check { return append([]Check{*c}, c.Also...) }

// seedName returns the name that the seeds of part i are derived from. Added parts are numbered separately and by date, so that adding
// one leaves the runs of the older parts as they were.
func (c *Check) seedName(i int) string {
	parts, name, earlier := c.parts(), c.Name, 0
	added := parts[i].Added != ""
	for k, part := range parts {
		if (part.Added != "") == added && cmp.Or(strings.Compare(part.addedOn(), parts[i].addedOn()), k-i) < 0 {
			earlier++
		}
	}
	if added {
		name += "/added"
	}
	if earlier > 0 {
		name += "/" + strconv.Itoa(earlier)
	}
	return name
}

// Runs is the number of seeds that all parts of the check try.
func (c *Check) Runs() (runs int) {
	for _, part := range c.parts() {
		runs += part.Seeds
	}
	return runs
}

// Searches reports whether a part of the check is a search.
func (c *Check) Searches() bool {
	return slices.ContainsFunc(c.parts(), func(part Check) bool { return part.Seeds == 0 })
}

// fixedSeeds reports whether the tests use the same seeds whatever the secret is, because a last test uses the secret.
func (l *Lab) fixedSeeds() bool { return len(l.Checks) > 0 && l.Checks[len(l.Checks)-1].Secret }

// Points is the sum of the points of all checks.
func (l *Lab) Points() (points int) {
	for _, c := range l.Checks {
		points += c.Points
	}
	return points
}

// Module is the text between a submission's last line and the ==== line: the teacher's code, as a second module.
func (l *Lab) Module() string { return program.ModuleBreak + "\n" + l.Code }

// Text returns a submission with the teacher's code and a scenario, as one text.
func (l *Lab) Text(submission, lines string) string {
	return Own(submission) + l.Module() + scenario.ProgramEnd + "\n" + lines
}

// Own returns the student's code in a submission, with LF line endings. The file may go on with checks or a scenario, which are ignored.
func Own(submission string) string {
	var own strings.Builder
	for line := range strings.Lines(scenario.Text(submission)) {
		if bare := strings.TrimRight(line, " \t\n"); bare == scenario.ProgramEnd || bare == program.ModuleBreak {
			break
		}
		own.WriteString(line)
	}
	return strings.TrimSuffix(own.String(), "\n") + "\n"
}
