package recording

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"quorumlab/protocols/history"
)

// run builds a recording with one delivered message, followed by one step per second. Each step is a host and its event.
func run(consistency history.Consistency, steps ...string) string {
	text := string(Header{Consistency: consistency}.Append(nil)) +
		"client a\nclient b\n1us start a\n2us start b\nsend m1 a request hello\n3us receive a m1\n"
	for i, step := range steps {
		text += fmt.Sprintf("%ds wake %s\n", i+1, strings.Replace(step, " ", "\n", 1))
	}
	return text + "1h end\n"
}

func TestVerdicts(t *testing.T) {
	const linear = history.Linearizability
	for _, c := range [][2]string{
		{sample(t), "violated|stale read|alice read x = c1 from n1, which alice wrote at 0.000s, but Bob_2's write of 2 was acknowledged at 0.156s"},
		{run(linear), "holds||"},
		{run(linear, "a write op1 x 1", "a ok op1"), "holds||"},
		{strings.Replace(run(linear), "request", "tcp", 1), "not checked|not checked|no host received any data"},
		{strings.Replace(run(linear), "receive a m1", "lose m1 loss", 1), "not checked|not checked|no host received any data"},
		{run(linear, "a write op1 x 1", "a unknown op1 timeout"), "not checked|not checked|no recorded operation succeeded; the last error was: timeout"},
		{run(linear, "a write op1 x 1", "a ok op1", "a read op2 x"), "not checked|not checked|no recorded read succeeded"},
		{run(linear, `a fail "twice\n"`), `violated|assertion failed|twice\n`},
		{run(linear, "a write op1 x 1", "a read op2 x", "a ok op2"), "not checked|not checked|no recorded write succeeded"},
		{run(linear, "a log\nclient auditor"), "not checked|not checked|the run ended before auditor started"},
		{run(linear, "a abort stuck"), "not checked|run aborted|stuck"},
		{run(linear, "a write op1 x 1", "a ok op1", "b read op2 x", "b ok op2", "a fail later"),
			"violated|stale read|b read no value for x, but a's write of 1 was acknowledged at 2.000s"},
		{run(linear, "a write op1 x 1", "a read op2 x", "a ok op2 1", "b read op3 x", "b ok op3"),
			"violated|stale read|b read no value for x, but a had already read 1 at 3.000s"},
		{run(linear, "a write op1 x 1", "b read op2 x", "b ok op2 1", "a rejected op1"),
			"violated|read of a rejected write|b read x = 1, but a's write of it was rejected at 4.000s"},
		{run(history.Causal, "b read op1 x", "b ok op1 7"), "violated|read of an unwritten value|b read x = 7"},
		{run(history.Causal, "a write op1 x 1", "a ok op1", "b read op2 x", "b ok op2"), "holds||"},
		{run(history.Causal, "b write op1 x 1", "b ok op1", "b read op2 x", "b ok op2"), "violated|violation of causal consistency|b wrote x=1"},
	} {
		v := mustParse(t, c[0]).Check()
		if got := fmt.Sprintf("%s|%s|%s", v.Outcome, v.Title, v.Text); !strings.HasPrefix(got, c[1]) {
			t.Errorf("got  %s\nwant %s", got, c[1])
		}
	}
}

func TestAHistoryThatIsTooLongForItsCheckerIsNotChecked(t *testing.T) {
	steps := []string{"a write op1 x 1\nok op1"}
	for i := range history.CausalMost {
		steps = append(steps, fmt.Sprintf("b read op%d x\nok op%[1]d", i+2))
	}
	if v := mustParse(t, run(history.Causal, steps...)).Check(); v.Outcome != history.NotChecked || !strings.Contains(v.Text, "limit is 2000") {
		t.Errorf("got %+v", v)
	}
}

type access struct {
	write bool
	value string
}

// randomHistory returns the steps of a run, and the same operations for porcupine. Those without an effect have no Input.
func randomHistory(r *rand.Rand) (steps []string, ops []porcupine.Operation) {
	var open []int
	for now := range int64(16) {
		if len(open) == 0 || len(open) < 3 && r.IntN(3) == 0 {
			in, id := access{r.IntN(2) == 0, []string{"", "1", "1", "2"}[r.IntN(4)]}, len(ops)
			step := fmt.Sprintf("%c read op%d x", 'a'+id%2, id+1)
			if in.write {
				step = fmt.Sprintf("%c write op%d x %q", 'a'+id%2, id+1, in.value)
			}
			steps, open, ops = append(steps, step), append(open, id), append(ops, porcupine.Operation{Input: in, Call: now, Return: math.MaxInt64})
			continue
		}
		r.Shuffle(len(open), func(i, j int) { open[i], open[j] = open[j], open[i] })
		id, result, text := open[0], []EventKind{OK, OK, OK, OK, Reject, Unknown}[r.IntN(6)], ""
		switch in := ops[id].Input.(access); result {
		case Reject:
			ops[id].Input = nil
		case OK:
			if ops[id].Return = now; !in.write {
				text = in.value
			}
		}
		steps, open = append(steps, fmt.Sprintf("%c %s op%d %q", 'a'+id%2, result, id+1, text)), open[1:]
	}
	return steps, ops
}

func linearizable(all []porcupine.Operation) bool {
	var ops []porcupine.Operation
	for _, op := range all {
		if in, ok := op.Input.(access); ok && (in.write || op.Return != math.MaxInt64) {
			ops = append(ops, op)
		}
	}
	return porcupine.CheckOperations(porcupine.Model{
		Init: func() any { return "" },
		Step: func(state, in, _ any) (bool, any) {
			return in.(access).write || in.(access).value == state, in.(access).value
		},
	}, ops)
}

func TestVerdictsAgreeWithPorcupine(t *testing.T) {
	titles := map[string]int{}
	for seed := range uint64(5000) {
		steps, ops := randomHistory(rand.New(rand.NewPCG(seed, 0)))
		text := run(history.Linearizability, steps...)
		v := mustParse(t, text).Check()
		if titles[v.Title]++; (v.Outcome == history.Violated) == linearizable(ops) {
			t.Fatalf("porcupine disagrees with %+v:\n%s", v, text)
		}
		var named []porcupine.Operation
		for _, i := range v.Ops {
			named = append(named, ops[i])
		}
		if v.Outcome == history.Violated && linearizable(named) {
			t.Fatalf("the operations that %+v names show no violation:\n%s", v, text)
		}
		weaker := Consistencies()[1+seed%7]
		if w := mustParse(t, run(weaker, steps...)).Check(); w.Outcome == history.Violated && (linearizable(ops) || strings.Contains(w.Text, "\x01")) {
			t.Fatalf("%s: %+v:\n%s", weaker, w, text)
		}
	}
	if len(titles) != 6 {
		t.Errorf("the histories don't cover every verdict: %v", titles)
	}
}
