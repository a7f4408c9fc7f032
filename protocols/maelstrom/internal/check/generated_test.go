package check_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
)

// finalCount returns the verdict on a history of pn-counter that ends with a final read of a value.
func finalCount(lines []string, value int) string {
	read := fmt.Sprint(`final read => ok "value":`, value)
	return verdict(history("pn-counter", append(lines, read)...), check.Options{})
}

func TestCountersAgreeWithTryingEverySubset(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for range 150 {
		lines, possible := []string{`add "delta":0 => ok`}, []int{0}
		for range random.IntN(12) {
			delta, outcome := random.IntN(10)-5, []string{"ok", "fail", "timeout", "timeout"}[random.IntN(4)]
			lines = append(lines, fmt.Sprintf(`add "delta":%d => %s`, delta, outcome))
			for i, sum := range possible {
				if outcome == "ok" {
					possible[i] += delta
				} else if outcome == "timeout" {
					possible = append(possible, sum+delta)
				}
			}
		}
		for value := slices.Min(possible) - 1; value <= slices.Max(possible)+1; value++ {
			got := finalCount(lines, value)
			if passed := got == ""; passed != slices.Contains(possible, value) {
				t.Fatalf("got %q for %d after %q", got, value, lines)
			}
		}
	}
}

func TestEarlyCountsAgreeWithTryingEverySubset(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for range 150 {
		lines, possible := []string{`add "delta":0 => ok`}, []int{0}
		for range random.IntN(8) {
			delta, outcome := random.IntN(10)-5, []string{"ok", "ok", "fail", "timeout"}[random.IntN(4)]
			lines = append(lines, fmt.Sprintf(`add "delta":%d => %s`, delta, outcome))
			for _, sum := range possible {
				if outcome != "fail" {
					possible = append(possible, sum+delta)
				}
			}
		}
		for value := slices.Min(possible) - 1; value <= slices.Max(possible)+1; value++ {
			got := verdict(history("pn-counter", append(lines, fmt.Sprint(`read => ok "value":`, value), `add "delta":1 => ok`)...), check.Options{})
			if failed := got == "impossible count"; failed == slices.Contains(possible, value) {
				t.Fatalf("got %q for %d after %q", got, value, lines)
			}
		}
	}
}

func TestThousandsOfUnknownAdditionsKeepTheirGaps(t *testing.T) {
	lines := append(slices.Repeat([]string{`add "delta":4 => timeout`, `add "delta":-2 => timeout`}, 2500), `add "delta":0 => ok`)
	for value, want := range map[int]string{-5000: "", 1234: "", 10000: "", 1235: "wrong counter", 10002: "wrong counter"} {
		if got := finalCount(lines, value); got != want {
			t.Errorf("%d: got %q, want %q", value, got, want)
		}
	}
}

// overlappingSet returns a history of g-set with overlapping operations, whose reads miss values at random.
func overlappingSet(random *rand.Rand) *trace.Run {
	run := &trace.Run{Workload: "g-set"}
	var now time.Duration
	var values []any
	for i := range 30 {
		now += time.Duration(1 + random.IntN(1e8))
		op := trace.Op{Call: now, Return: now + time.Duration(random.IntN(3e8)), Outcome: trace.OK, Final: i == 29}
		if op.Final || random.IntN(2) == 0 {
			op.In = trace.Object{"type": "read"}
			op.Out = trace.Object{"value": slices.DeleteFunc(slices.Clone(values), func(any) bool { return random.IntN(5) == 0 })}
		} else {
			values = append(values, json.Number(fmt.Sprint(i)))
			op.In = trace.Object{"type": "add", "element": values[len(values)-1]}
			if random.IntN(4) == 0 {
				op.Outcome, op.Return = trace.Info, trace.Never
			}
		}
		run.Ops = append(run.Ops, op)
	}
	return run
}

// stableLatency follows the words of set-full's documentation: the stable time is that after which every read that
// begins has the value, and the latency counts from the add's completion or the first read of the value, whichever is
// earlier.
func stableLatency(run *trace.Run, add trace.Op) (latency time.Duration, stable bool) {
	has := func(read trace.Op) bool { return slices.Contains(read.Out["value"].([]any), add.In["element"]) }
	reads := slices.DeleteFunc(slices.Clone(run.Ops), func(op trace.Op) bool { return op.Type() != "read" })
	known, times := add.Return, []time.Duration{0}
	for _, read := range reads {
		times = append(times, read.Call+1)
		if has(read) {
			known = min(known, read.Return)
		}
	}
	for _, from := range times[:len(times)-1] {
		if !slices.ContainsFunc(reads, func(read trace.Op) bool { return read.Call >= from && !has(read) }) {
			return max(0, from-known) / time.Millisecond * time.Millisecond, true
		}
	}
	return 0, false
}

func TestLatenciesAgreeWithTheDefinitionOfSetFull(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	for range 300 {
		run := overlappingSet(random)
		var latencies []time.Duration
		for _, op := range run.Ops {
			if latency, stable := stableLatency(run, op); stable && op.Type() == "add" {
				latencies = append(latencies, latency)
			}
		}
		slices.Sort(latencies)
		want := check.Latency{Median: latencies[len(latencies)/2], Max: slices.Max(latencies)}
		if got := check.Run(run, check.Options{}).Latency; got == nil || *got != want {
			t.Fatalf("got %v, want %v for %+v", got, want, run.Ops)
		}
	}
}
