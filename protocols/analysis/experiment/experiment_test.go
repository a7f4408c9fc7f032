package experiment

import (
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	raftsmall "quorumlab/protocols/models/raft-small"
	"quorumlab/protocols/scenario"
)

func lookup(name string) *engine.Protocol {
	for _, p := range []*engine.Protocol{&raftsmall.Protocol, &mutex.Protocol} {
		if p.Name == name {
			return p
		}
	}
	return nil
}

func parse(t *testing.T, text string) *Experiment {
	t.Helper()
	e, err := Parse(text, lookup)
	if err != nil {
		t.Fatal(err)
	}
	return e
}

// busy uses every kind of line: two varied values, a random one, disks, timed actions, tracked goals, and counts, times and
// fractions that are measured during the run and at its end.
const busy = `# Elections.
experiment busy trials=40
vary latency 5ms 1ms..40ms
vary loss 0% 20%

draw crash 20ms..290ms # $5 is no name here
cluster raft-small nodes=5 latency=$latency loss=$loss fsync=0ms..9ms # five of them
disk n1 log=1,1
disk n2 term=1
disk n3 term=1
disk n4 term=1
disk n5 term=1
at 3ms pause n2
run $crash
measure asked messages kind=RequestVote
crash n5
resume n2
run until=leader limit=500ms
measure downtime elapsed
measure early not leader term=3
measure lasting leader >= 20ms
command n1 propose value="a b"
run 100ms
measure sent messages
`

func TestATrialMatchesTheRunOfItsScenarioText(t *testing.T) {
	e := parse(t, busy)
	cut := 0
	for x := range e.Values {
		for seed := uint64(1); seed <= e.Trials; seed++ {
			w, got, err := e.setups[x].try(seed, nil)
			if err != nil {
				t.Fatal(err)
			}
			if len(got) < len(e.Measures) {
				cut++
				continue
			}
			text := e.Text(x, seed)
			asked := strings.ReplaceAll(text, "# measure ", "expect ")
			for _, m := range e.Measures {
				asked = strings.Replace(asked, "expect "+m.Name+" ", "expect ", 1)
			}
			script, err := scenario.Parse(asked, lookup)
			if err != nil {
				t.Fatalf("%v\n%s", err, asked)
			}
			r, err := scenario.Run(script)
			if err != nil {
				t.Fatal(err)
			}
			if r.Hash() != w.Hash() {
				t.Errorf("trial %d at %s: the hash is %x, but its scenario gives %x:\n%s", seed, e.Values[x], w.Hash(), r.Hash(), text)
			}
			for i, o := range r.Main().Outcomes() {
				m, says := &e.Measures[i], ""
				if m.number {
					says = m.Amount(got[i])
				} else if o.OK == (got[i] == 1) {
					continue
				}
				if o.Got != says {
					t.Errorf("trial %d at %s: %s is %d, but its scenario gives %s", seed, e.Values[x], m.Name, got[i], o.Got)
				}
			}
			plain, err := scenario.Parse(text, lookup)
			if err != nil || plain.Cluster.Options.Seed != seed {
				t.Errorf("expected a scenario with the seed %d, got %v:\n%s", seed, err, text)
			}
		}
	}
	if cut == 0 || cut > 40 {
		t.Errorf("%d of 80 trials had no leader after 500 ms: expected some", cut)
	}
}

func TestPartialResultsMergeToTheSameTotalInAnyOrder(t *testing.T) {
	e := parse(t, busy)
	whole, err := e.Part(1, 1, 100)
	if err != nil {
		t.Fatal(err)
	}
	if whole.Trials != 100 || whole.Cut == 0 || whole.Tallies[1].Yes != 0 || whole.Tallies[2].Yes == 0 {
		t.Errorf("got %+v", whole)
	}
	for _, parts := range [][]uint64{{51, 1}, {71, 1, 41, 21, 81}} { // each part ends where the next begins
		var sum Sample
		for _, first := range parts {
			next := uint64(101)
			for _, other := range parts {
				if other > first {
					next = min(next, other)
				}
			}
			s, err := parse(t, busy).Part(1, first, next-first)
			if err != nil {
				t.Fatal(err)
			}
			sum.Add(&s)
		}
		if !reflect.DeepEqual(sum, whole) {
			t.Errorf("%d parts: got\n%+v, expected\n%+v", len(parts), sum, whole)
		}
	}
}

func TestHistogramBucketsAreNarrowerThanOnePercent(t *testing.T) {
	last := -1
	for _, v := range []int64{-5, 0, 1, 255, 256, 257, 258, 511, 512, 1000, 287_000, 1_199_000, 1 << 40, 1<<62 + 1} {
		step := bucketOf(v)
		is := bucketMidpoint(step)
		if off := max(is-v, v-is); v >= 0 && off*200 > v || step < last || bucketOf(is) != step {
			t.Errorf("%d is in bucket %d, whose midpoint is %d", v, step, is)
		}
		last = step
	}
}

func TestAnEstimateHasAConfidenceInterval(t *testing.T) {
	if s := share(5, 100); s != (Estimate{50_000, 21_543, 111_752}) { // the Wilson score interval, computed independently
		t.Errorf("5 of 100: %+v", s)
	}
	if s := share(0, 0); s != (Estimate{0, 0, million}) {
		t.Errorf("0 of 0: %+v", s)
	}
	var tally Tally
	for v := range int64(100) {
		tally.count(bucketOf(v+1), 1)
	}
	if q := tally.quantile(0.5); q != (Estimate{50, 41, 60}) {
		t.Errorf("the median of 1 to 100: %+v", q)
	}
	if q := tally.quantile(0.99); q.Value != 99 {
		t.Errorf("the 99th percentile of 1 to 100 is %d", q.Value)
	}
}

// A recorder is a fake test that collects its failures.
type recorder struct{ errors []string }

func (r *recorder) Helper()             {}
func (r *recorder) Logf(string, ...any) {}
func (r *recorder) Errorf(format string, args ...any) {
	r.errors = append(r.errors, format)
}

func TestAnExperimentFailsWhenItsResultDiffersFromTheExpectedOne(t *testing.T) {
	const law = `experiment split
vary latency 15ms 30ms
cluster raft-small latency=$latency
crash n5
run until=leader
measure split not leader term=1
beneath "somebody" split 15ms=5.23% 30ms=`
	for rest, want := range map[string]int{
		"18.08%\nwithin 0.3% trials=100000": 0,
		"28.08%\nwithin 0.3% trials=100000": 1,
		"28.08%\nwithin 2% 30ms=20%":        0,
		"18.08%":                            1, // the experiment specifies no tolerance
	} {
		r := &recorder{}
		Holds(r, parse(t, law+rest), 2000)
		if len(r.errors) != want {
			t.Errorf("%s: got %d failures, expected %d", rest, len(r.errors), want)
		}
	}
}

func TestParseErrorsReportTheirLine(t *testing.T) {
	const good = `experiment e
vary latency 5ms 10ms
draw crash 0ms..9ms
cluster raft-small latency=$latency
run $crash
crash n5
run until=leader
measure split not leader term=1
beneath "somebody" split 5ms=1%
within 1%`
	parse(t, good)
	many := "vary latency" + strings.Repeat(" 5ms", 201)
	for _, c := range []struct{ old, is, want string }{
		{"=$latency", "=$latncy", "line 4, column 28: unknown variable latncy; define it on an earlier vary or draw line"},
		{"experiment e", "experiment e trials=0", "line 1, column 14: experiment: trials: expected an integer from 1 to 10000000, not 0"},
		{"experiment e", "experiment e trials=10000001", "line 1, column 14: experiment: trials: expected an integer from 1 to 10000000, not 10000001"},
		{"experiment e", "experiment E", "line 1: experiment: expected a name of lowercase letters"},
		{"experiment e\n", "", "line 1, column 1: the first line must name the experiment, such as `experiment split-vote`, not vary"},
		{"vary latency 5ms 10ms", many, "line 2: vary: expected 1 to 200 values, not 201"},
		{"vary latency 5ms 10ms", "vary latency", "line 2: vary: expected 1 to 200 values, not 0"},
		{"draw crash", "vary loss 1%\ndraw crash", "line 3: vary: expected the same number of values as $latency (2), not 1"},
		{"vary latency 5ms 10ms", "vary latency 5ms 10", "line 4: with latency=10: "},
		{"0ms..9ms", "9ms..0ms", "line 3: draw: expected the shorter duration first"},
		{"draw crash", "draw latency", "line 3, column 6: draw: $latency is already defined; choose another name"},
		{"=$latency", "=$latency election=$crash", "line 4: cluster: drawn values are only allowed in actions and run lines"},
		{"=$latency", "=$latency seed=4", "line 4: cluster: seed= is not allowed in an experiment"},
		{"run $crash", "run $crash\nexpect leader", "line 6, column 1: expect lines are not allowed in an experiment"},
		{"run until=leader", "run until=messages kind=RequestVote limit=$crash", "line 7: run until: drawn values cannot be used with messages kind=RequestVote"},
		{"run $crash", "disk n1 term=1 vote=n2 log=1 values=$crash", "line 5: disk: drawn values are only allowed in actions and run lines"},
		{"crash n5", "crash n9x", "line 6, column 7: crash: "},
		{"split not leader term=1", "split", "line 8: measure: expected a name of lowercase letters, digits and hyphens, and a goal"},
		{"not leader term=1", "leders", `line 8, column 15: measure split: unknown goal "leders"; did you mean "leader`},
		{"not leader term=1", "term >=", "line 8: measure split: expected one value after >="},
		{"not leader term=1", "violated durability", "line 8: measure split: expected a numeric or yes-or-no goal, not violated"},
		{"split 5ms=1%", "spilt 5ms=1%", "line 9, column 20: beneath: expected split, not spilt"},
		{"split 5ms=1%", "split 5ms=1ms", "line 9, column 26: beneath: 5ms: expected a percentage"},
		{"within 1%", "within 1", "line 10, column 8: within: expected a percentage"},
	} {
		text := strings.Replace(good, c.old, c.is, 1)
		_, err := Parse(text, lookup)
		if err == nil || !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("%s:\ngot      %v\nexpected %s", c.is[:min(40, len(c.is))], err, c.want)
		}
	}
}

func TestAFailingTrialIsNamedInTheError(t *testing.T) {
	e := parse(t, "experiment e\nvary latency 5ms\ndraw once 1ms..2ms\ncluster raft-small latency=$latency\nrun $once\ncrash n5\ncrash n5\nmeasure sent messages\n")
	if _, err := e.Part(0, 7, 1); err == nil || !strings.HasPrefix(err.Error(), "trial 7 at latency=5ms: line 7: ") {
		t.Errorf("got %v", err)
	}
	e = parse(t, "experiment e\nvary replies true\ncluster mutex no-replies=$replies\ncommand n1 acquire\ncommand n2 acquire\nrun 1s\nmeasure sent messages\n")
	if _, err := e.Part(0, 1, 1); err == nil || !strings.HasPrefix(err.Error(), "trial 1 at replies=true: mutual-exclusion is violated: ") {
		t.Errorf("got %v", err)
	}
}

func TestRandomChoicesAreUniform(t *testing.T) {
	e := parse(t, "experiment e\nvary latency 5ms\ndraw who n1 n2 n3\ncluster raft-small latency=$latency\ncrash $who\nmeasure first crashed n1\nmeasure other crashed n4\n")
	s, err := e.Part(0, 1, 3000)
	if err != nil {
		t.Fatal(err)
	}
	if first := s.Tallies[0].Yes; first < 900 || first > 1100 || s.Tallies[1].Yes != 0 {
		t.Errorf("in 3000 trials, n1 was chosen %d times and n4 %d times", first, s.Tallies[1].Yes)
	}
	if text := e.Text(0, 7); !strings.Contains(text, "\ncrash n") {
		t.Errorf("unexpected scenario for the trial:\n%s", text)
	}
}
