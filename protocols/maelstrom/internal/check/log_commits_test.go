package check

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"quorumlab/protocols/internal/trace"
)

// commitsAreLinearizable checks one key, on which a commit of a lower offset may or may not replace a higher one.
func commitsAreLinearizable(ops []trace.Op) bool {
	model := porcupine.NondeterministicModel{
		Init: func() []any { return []any{int64(0)} },
		Step: func(state, input, _ any) []any {
			op := input.(trace.Op)
			if offset, commits := offsetOf(op.In, "7"); commits {
				return []any{offset, max(offset, state.(int64))}
			}
			if offset, _ := offsetOf(op.Out, "7"); offset == state {
				return []any{state}
			}
			return nil
		},
	}
	var history []porcupine.Operation
	for _, op := range ops {
		if op.Outcome != trace.Fail {
			history = append(history, porcupine.Operation{Input: op, Call: int64(op.Call), Return: int64(op.Return)})
		}
	}
	return porcupine.CheckOperations(model.ToModel(), history)
}

// A linearizable history must pass. The rule is exact only for commits in sequence that end with one list.
func TestCommittedOffsetsAgreeWithPorcupine(t *testing.T) {
	verdicts := map[[2]bool]int{}
	for seed := range uint64(2000) {
		r := rand.New(rand.NewPCG(seed, 0))
		exact := seed%2 == 0
		run := &trace.Run{Workload: "kafka", Ops: make([]trace.Op, 2+r.IntN(5))}
		for i := range run.Ops {
			at, offset := time.Duration(10*i), 10*r.IntN(4)
			op := trace.Op{Node: "n0", Call: at, Return: at + 5, Outcome: trace.OK, In: trace.Decode([]byte(logCommit(offset)))}
			switch {
			case i == len(run.Ops)-1 || !exact && r.IntN(3) == 0:
				op.In, op.Out = trace.Decode([]byte(logList)), trace.Decode([]byte(logListOK(fmt.Sprint(`"7":`, offset))))
			case r.IntN(6) == 0:
				op.Outcome = trace.Fail
			case !exact && r.IntN(6) == 0:
				op.Outcome, op.Return = trace.Info, trace.Never
			}
			if !exact && op.Outcome != trace.Info {
				op.Return += time.Duration(r.IntN(25))
			}
			run.Ops[i] = op
		}
		findings, legal := newLogHistory(run, Options{}).checkCommits(), commitsAreLinearizable(run.Ops)
		if passed := len(findings) == 0; passed != legal && (exact || legal) {
			t.Fatalf("seed %d: found %+v, but Porcupine says %v to %+v", seed, findings, legal, run.Ops)
		}
		verdicts[[2]bool{exact, legal}]++
	}
	if len(verdicts) < 4 || slices.Min(slices.Collect(maps.Values(verdicts))) < 100 {
		t.Errorf("too few histories of some kind: %v", verdicts)
	}
}
