package exercise_test

import (
	"cmp"
	"flag"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose/exercise"
)

var sweep = flag.Int("sweep", 0, "test every mutant of every sound design with this many random runs, instead of a few mutants with a few")

// isHarm reports whether a target is about what the oracle judges.
func isHarm(e *exercise.Exercise, target *exercise.Target) bool {
	if e.Name == "rate-limiter" {
		return !strings.HasPrefix(target.Title, "Budget")
	}
	return target.Bound == "= 0" || strings.HasPrefix(target.Title, "At most")
}

// judge grades a design, and compares the grade with the oracle in both directions. The oracle has to see harm in the first run that is
// graded as harmful, and none in a run that is not. If the design passes, it also has to see none in some random runs.
func judge(t *testing.T, e *exercise.Exercise, text string, runs int) (verdict string) {
	s, err := e.Submit(text, exercise.DefaultSeed)
	if err != nil {
		if !strings.Contains(err.Error(), "reaches a database") && !strings.Contains(err.Error(), "add ") {
			t.Errorf("%v\n%s", err, text)
		}
		return "can't be graded"
	}
	var r *exercise.Result
	verdict = "passes"
	for i := range s.Runs() {
		if r = s.Run(i); r.Passed() {
			continue
		}
		harmful := slices.ContainsFunc(r.Figures, func(f exercise.Figure) bool { return !f.Met && isHarm(e, f.Target) })
		if harm := harmIn(t, e.Name, r.Text); r.Stopped == "" && harmful != (harm != "") {
			t.Errorf("the run misses %q, but the read-back says %q\n%s", misses(r), harm, r.Text)
		}
		if r.Stopped == "" && len(r.Causes) == 0 {
			t.Errorf("the run misses %q without a cause\n%s", misses(r), r.Text)
		}
		if t.Logf("%s: %q", r.Title, misses(r)); harmful {
			return "fails for harm"
		}
		verdict = "fails otherwise"
	}
	for seed := uint64(1); verdict == "passes" && seed <= uint64(runs); seed++ {
		run := randomRun(t, e.Name, r.Text, seed)
		if harm := harmIn(t, e.Name, run); harm != "" {
			t.Errorf("the design passes, but in this run %s\n%s", harm, run)
			break
		}
	}
	return verdict
}

func TestGradesOfMutantsAgreeWithARandomSweep(t *testing.T) {
	for _, e := range exercise.All() {
		for i, s := range samples(t, e) {
			if s.run != "" || *sweep == 0 && i > 0 {
				continue
			}
			t.Run(e.Name+"/"+s.name, func(t *testing.T) {
				mutants, runs := append(mutantsOf(s.text), mutant{"unchanged", s.text}), *sweep
				if runs == 0 {
					rand.New(rand.NewPCG(1, 1)).Shuffle(len(mutants), func(i, j int) { mutants[i], mutants[j] = mutants[j], mutants[i] })
					mutants, runs = mutants[:2], 2
				}
				verdicts := map[string]int{}
				for _, m := range mutants {
					t.Run(m.name, func(t *testing.T) { verdicts[judge(t, e, m.text, runs)]++ })
				}
				t.Log(verdicts)
			})
		}
	}
}

// The sweep is worth something only if its random faults can find harm by themselves.
func TestTheRandomSweepFindsHarm(t *testing.T) {
	for name, edits := range map[string][]string{
		"checkout":      {" idempotency-key=$id", ""},
		"ticket-sale":   {"'$id')", "'$id') ON CONFLICT DO NOTHING"},
		"rate-limiter":  {fallback, ""},
		"url-shortener": {"QUORUM", "ONE"},
	} {
		graded, found := submit(t, name, edited(t, name, edits...), 1).Run(0).Text, false
		for seed := uint64(1); seed <= 60 && !found; seed++ {
			found = harmIn(t, name, randomRun(t, name, graded, seed)) != ""
		}
		if !found {
			t.Errorf("%s: no random run shows any harm after the edit %q", name, edits)
		}
	}
}

func TestTheOracleConfirmsTheGradeOfAPausedLockHolder(t *testing.T) {
	e, checked := exercise.Find("ticket-sale"), 0
	for _, s := range samples(t, e) {
		if !strings.Contains(s.text, " etcd") {
			continue
		}
		checked++
		r := runTitled(t, submit(t, e.Name, s.text, 1), cmp.Or(s.run, "api pauses after the call on line 8, holding a lock"))
		if harm, sound := harmIn(t, e.Name, r.Text), s.run == ""; r.Passed() != sound || (harm == "") != sound {
			t.Errorf("%s: the run misses %q, and the read-back says %q\n%s", s.name, misses(r), harm, r.Text)
		}
	}
	if checked == 0 {
		t.Error("no design uses etcd")
	}
}
