package check

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"quorumlab/protocols/internal/trace"
)

func jsonInt(n int) json.Number { return json.Number(fmt.Sprint(n)) }

// generatedRegisters returns a linearizable history in which some operations overlap or time out. Each key gets 30 operations.
func generatedRegisters(r *rand.Rand, n int) *trace.Run {
	run := &trace.Run{Workload: "lin-kv", Ops: make([]trace.Op, n)}
	values := map[int]any{}
	for i := range run.Ops {
		key, at := i/30, time.Duration(100+10*i)
		op := trace.Op{Node: "n0", Call: at - time.Duration(r.IntN(25)), Return: at + time.Duration(r.IntN(25)), Outcome: trace.OK}
		op.In, op.Out = trace.Object{"type": []string{"read", "write", "cas"}[r.IntN(3)], "key": jsonInt(key)}, trace.Object{}
		from, to, before := jsonInt(r.IntN(3)), jsonInt(r.IntN(3)), values[key]
		if op.Type() == "write" {
			op.In["value"] = to
		} else if op.Type() == "cas" {
			op.In["from"], op.In["to"] = from, to
		}
		switch {
		case op.Type() != "write" && before == nil:
			op.Outcome, op.Out["code"] = trace.Fail, jsonInt(20)
		case op.Type() == "read":
			op.Out["value"] = before
		case op.Type() == "cas" && before != from:
			op.Outcome, op.Out["code"] = trace.Fail, jsonInt(22)
		default:
			values[key] = to
		}
		if r.IntN(15) == 0 {
			op.Outcome, op.Out, op.Return = trace.Info, nil, trace.Never
			values[key] = []any{before, values[key]}[r.IntN(2)]
		}
		run.Ops[i] = op
	}
	slices.SortStableFunc(run.Ops, func(a, b trace.Op) int { return int(a.Call - b.Call) })
	return run
}

// porcupineAccepts checks the history of one key, with or without its failed operations.
func porcupineAccepts(run *trace.Run, withErrors bool) bool {
	model := porcupine.Model{
		Init: func() any { return nil },
		Step: func(state, input, _ any) (bool, any) {
			switch op := input.(trace.Op); {
			case op.Out["code"] == jsonInt(20):
				return state == nil, state
			case op.Out["code"] == jsonInt(22):
				return state != op.In["from"], state
			case op.Type() == "read":
				return op.Outcome == trace.Info || state == op.Out["value"], state
			case op.Type() == "write":
				return true, op.In["value"]
			case state == op.In["from"]:
				return true, op.In["to"]
			default:
				return op.Outcome == trace.Info, state
			}
		},
	}
	var ops []porcupine.Operation
	for _, op := range run.Ops {
		if withErrors || op.Outcome != trace.Fail {
			ops = append(ops, porcupine.Operation{Input: op, Call: int64(op.Call), Return: min(int64(op.Return), math.MaxInt32)})
		}
	}
	return porcupine.CheckOperations(model, ops)
}

func TestRegistersAgreeWithPorcupine(t *testing.T) {
	verdicts := map[string]int{}
	for seed := range uint64(1000) {
		r := rand.New(rand.NewPCG(seed, 0))
		run := generatedRegisters(r, 30)
		corruptions := r.IntN(4)
		for range corruptions {
			switch op := &run.Ops[r.IntN(len(run.Ops))]; {
			case op.Outcome == trace.Info || op.Type() == "write":
			case op.Type() == "read" || op.Outcome == trace.Fail:
				op.Outcome, op.Out = trace.OK, trace.Object{"value": jsonInt(r.IntN(4))}
			default:
				op.Outcome, op.Out = trace.Fail, trace.Object{"code": jsonInt(20 + 2*r.IntN(2))}
			}
		}
		want := ""
		if !porcupineAccepts(run, false) {
			want = "not linearizable"
		} else if !porcupineAccepts(run, true) {
			want = "wrong error"
		}
		got := ""
		if findings := checkRegisters(run, Options{}); len(findings) > 0 && findings[0].Kind != "nothing to check" {
			got = findings[0].Kind
		}
		if got != want || corruptions == 0 && got != "" {
			t.Fatalf("seed %d with %d corruptions: found %q, but Porcupine says %q", seed, corruptions, got, want)
		}
		lenient := kindsAt(checkRegisters(run, Options{Maelstrom: true}), trace.Failure)
		if failed := len(lenient) > 0; failed != (want == "not linearizable") {
			t.Fatalf("seed %d: Maelstrom's rules found %q, but Porcupine says %q", seed, lenient, want)
		}
		verdicts[want]++
	}
	if min(verdicts[""], verdicts["not linearizable"], verdicts["wrong error"]) < 20 {
		t.Errorf("too few histories of some verdict: %v", verdicts)
	}
}

func TestTooManyOverlappingOperationsAreNotChecked(t *testing.T) {
	s := newStory("lin-kv")
	s.done("n0", kvWrite(7, 0), kvWriteOK)
	for from := range 8 {
		for to := range 8 {
			s.call("n0", kvCas(7, from, to))
		}
	}
	for i := range 100 {
		s.done("n1", kvRead(7), kvReadOK(i*i%7))
	}
	if findings := checkRegisters(&s.run, Options{}); len(findings) != 1 || findings[0].Severity != trace.NotChecked {
		t.Errorf("found %+v, want only that the run was not checked", findings)
	}
}

func BenchmarkLongHistories(b *testing.B) {
	r := rand.New(rand.NewPCG(1, 0))
	for _, run := range []*trace.Run{generatedRegisters(r, 60_000), generatedLog(r, 60_000), generatedTransactions(r, 60_000)} {
		b.Run(run.Workload, func(b *testing.B) {
			for b.Loop() {
				if findings := Run(run, Options{Model: ReadCommitted}).Findings; len(findings) > 0 {
					b.Fatal(findings)
				}
			}
		})
	}
}
