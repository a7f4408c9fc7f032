package conformance_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
)

const memberDies = `cluster swim nodes=5 seed=1
run 2s
crash n3
run 20s
expect dead n3 = 4
expect messages kind=ping >= 1
`

func plansOf(t *testing.T, text string) []*conformance.Plan {
	t.Helper()
	plans, err := conformance.Plans(text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	return plans
}

// agreeing returns a record whose real values are the simulator's, except for the last line, which is unobserved.
func agreeing(t *testing.T, text string) *conformance.Record {
	t.Helper()
	plans := plansOf(t, text)
	branch := conformance.NewBranch(plans[0])
	for _, line := range branch.Lines[:len(branch.Lines)-1] {
		for i := range line.Comparisons {
			line.Comparisons[i].Real = []string{line.Comparisons[i].Simulator}
		}
	}
	record := &conformance.Record{Scale: 1, Branches: []conformance.Branch{branch}}
	if problems := record.Update(plans); len(problems) > 0 {
		t.Fatal(problems)
	}
	return record
}

func TestAWrongTimeoutDiffersAlthoughEveryExpectationHolds(t *testing.T) {
	record := agreeing(t, memberDies)
	slower := plansOf(t, strings.Replace(memberDies, "seed=1", "suspicion-mult=8 seed=1", 1))
	record.Branches[0].Cluster = slower[0].Cluster.String() // as if the engine's default had changed
	problems := record.Update(slower)
	if len(problems) != 1 || !strings.Contains(problems[0].Error(), "the time until dead n3 stops changing") {
		t.Errorf("got %v, want one difference in the time", problems)
	}
	if got := record.Tally(conformance.Expectation); got != (conformance.Tally{Agree: 1, Unobserved: 1}) {
		t.Errorf("got %+v, want one expectation that agrees and one that is unobserved", got)
	}
}

func TestADifferenceNeedsAReasonAndAReasonADifference(t *testing.T) {
	record, plans := agreeing(t, memberDies), plansOf(t, memberDies)
	dead := &record.Branches[0].Lines[3].Comparisons[0]
	for _, c := range []struct {
		real            []string
		reason, problem string
	}{
		{[]string{"4", "3"}, "", "give a reason"},
		{[]string{"4", "3"}, "Lifeguard", ""},
		{[]string{"4", "4"}, "Lifeguard", "remove the reason"},
		{nil, "Lifeguard", "remove the reason"},
	} {
		dead.Real, dead.Reason = c.real, c.reason
		err := errors.Join(record.Update(plans)...)
		if (err == nil) != (c.problem == "") || err != nil && !strings.Contains(err.Error(), c.problem) {
			t.Errorf("real %v, reason %q: got %v, want %q", c.real, c.reason, err, c.problem)
		}
	}
}

func TestAnAcceptedDifferenceStillHoldsTheSimulatorInPlace(t *testing.T) {
	record := agreeing(t, memberDies)
	time := &record.Branches[0].Lines[2].Comparisons[0]
	time.Simulator, time.Real, time.Reason = "1s", []string{"19s"}, "Lifeguard"
	if err := errors.Join(record.Update(plansOf(t, memberDies))...); err == nil || !strings.Contains(err.Error(), "changed from 1s") {
		t.Errorf("got %v, want a changed simulated value", err)
	}
}

func TestAnEditedScenarioOutdatesItsRecord(t *testing.T) {
	for _, edit := range [][2]string{{"crash n3", "pause n3"}, {"nodes=5", "nodes=6"}, {"run 2s\n", ""}} {
		err := errors.Join(agreeing(t, memberDies).Update(plansOf(t, strings.Replace(memberDies, edit[0], edit[1], 1)))...)
		if !errors.Is(err, conformance.ErrOutdated) {
			t.Errorf("%q: got %v", edit, err)
		}
	}
}

func TestTimesAgreeWithinTheTolerance(t *testing.T) {
	for _, c := range []struct {
		kind      conformance.Kind
		simulator string
		real      []string
		scale     int
		want      conformance.Verdict
	}{
		{conformance.Time, "12.6s", []string{"8s", "10s"}, 1, conformance.Agrees},
		{conformance.Time, "12.7s", []string{"8s", "10s"}, 1, conformance.Differs},
		{conformance.Time, "5.8s", []string{"8s", "10s"}, 1, conformance.Differs},
		{conformance.Time, "9s", []string{"8s", "never", "10s"}, 1, conformance.Differs},
		{conformance.Latency, "50ms", []string{"20ms"}, 1, conformance.Agrees},
		{conformance.Latency, "50ms", []string{"20ms"}, 3, conformance.Differs},
		{conformance.Result, "ok", []string{"ok", "nack"}, 1, conformance.Differs},
		{conformance.Time, "9s", nil, 1, conformance.Unobserved},
	} {
		if got := (conformance.Check{Kind: c.kind, Simulator: c.simulator}).Judge(c.real, c.scale); got != c.want {
			t.Errorf("%+v: got %s", c, got)
		}
	}
}

func TestABranchRepeatsItsParentUpToTheFork(t *testing.T) {
	plans := plansOf(t, memberDies+"branch early at=3s\nrestart n3\nat 4s pause n2\nexpect dead n3 = 0\nbranch anew at=0ms\nrun 1s\nexpect dead n3 = 0\n")
	for i, want := range [][]string{
		{"run 2s", "crash n3", "run 1s", "restart n3", "run 1s", "at 4000ms pause n2", "expect dead n3 = 0"},
		{"run 1s", "expect dead n3 = 0"},
	} {
		var got []string
		for _, step := range plans[i+1].Steps {
			got = append(got, step.Line)
		}
		if !slices.Equal(got, want) {
			t.Errorf("branch %s: got %q, want %q", plans[i+1].Branch, got, want)
		}
	}
}

func TestRangeSummarizesTheRealValues(t *testing.T) {
	for want, real := range map[string][]string{
		"":                         nil,
		"yes":                      {"yes", "yes"},
		"900ms to 1m2s":            {"1m2s", "900ms", "3s"},
		"9 to 10":                  {"10", "9"},
		"yes (2 runs), no (1 run)": {"yes", "no", "yes"},
	} {
		if got := (conformance.Comparison{Real: real}).Range(); got != want {
			t.Errorf("%v: got %q, want %q", real, got, want)
		}
	}
}
