package check_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
)

// history returns a run without messages, whose operations follow each other. Each line is a request, " => " and an
// outcome: "ok" or "fail" with the fields of the response, or "timeout". A line that starts with "final " is a final
// read. The operations alternate between n0 and n1, unless a line goes on with its node, such as "n2 ".
func history(workload string, lines ...string) *trace.Run {
	run := &trace.Run{Workload: workload}
	for i, line := range lines {
		line, final := strings.CutPrefix(line, "final ")
		node := fmt.Sprint("n", i%2)
		if first, rest, _ := strings.Cut(line, " "); len(first) == 2 && first[0] == 'n' {
			node, line = first, rest
		}
		request, response, _ := strings.Cut(line, " => ")
		requestType, in, _ := strings.Cut(request, " ")
		outcome, out, _ := strings.Cut(response, " ")
		op := trace.Op{
			Client: "c" + node[1:], Node: node, Final: final, Outcome: trace.Outcome(outcome),
			Call: time.Duration(2*i) * time.Second, Return: time.Duration(2*i+1) * time.Second,
			In: trace.Decode([]byte("{" + in + "}")), Out: trace.Decode([]byte("{" + out + "}")),
		}
		op.In["type"] = requestType
		if outcome == "timeout" {
			op.Outcome, op.Out, op.Return = trace.Info, nil, trace.Never
		}
		run.Ops = append(run.Ops, op)
	}
	return run
}

// verdict lists the kinds of a run's findings. "~" marks what is not checked.
func verdict(run *trace.Run, o check.Options) string {
	marks := map[trace.Severity]string{trace.NotChecked: "~"}
	var kinds []string
	for _, f := range check.Run(run, o).Findings {
		kinds = append(kinds, marks[f.Severity]+f.Kind)
	}
	return strings.Join(kinds, ", ")
}

type verdictCase struct {
	name, want string
	lines      []string
}

func testVerdicts(t *testing.T, workload string, cases []verdictCase) {
	t.Helper()
	for _, c := range cases {
		if got := verdict(history(workload, c.lines...), check.Options{}); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestEveryEchoMustComeBackUnchanged(t *testing.T) {
	const right = `echo "echo":{"a":1,"b":[2]} => ok "echo":{"b":[2],"a":1}`
	testVerdicts(t, "echo", []verdictCase{
		{"no requests", "~nothing to check", nil},
		{"fields in another order", "", []string{right}},
		{"a string for a number", "wrong echo", []string{right, `echo "echo":1 => ok "echo":"1"`}},
		{"one timeout", "missing echo", []string{right, `echo "echo":1 => timeout`}},
		{"only errors", "missing echo, request never succeeds", []string{`echo "echo":1 => fail "code":11`}},
	})
}

func TestIDsAreComparedExactly(t *testing.T) {
	ids := func(texts ...string) (lines []string) {
		for _, text := range texts {
			lines = append(lines, `generate => ok "id":`+text)
		}
		return lines
	}
	testVerdicts(t, "unique-ids", []verdictCase{
		{"equal as floats", "", ids("9007199254740992", "9007199254740993", "123456789012345678901234", "123456789012345678901235")},
		{"different types", "", ids("1", `"1"`, "[1]", "1.0")},
		{"equal objects", "duplicate ID", ids(`{"a":1,"b":2}`, "7", `{"b":2,"a":1}`)},
		{"timeouts have no ID", "", append(ids("null", "1"), "generate => timeout", "generate => timeout")},
	})
}

func TestEveryFinalReadMustHaveEveryAcknowledgedValue(t *testing.T) {
	const add0, unknown1 = `add "element":0 => ok`, `add "element":1 => timeout`
	read := func(values string) string { return `read => ok "value":[` + values + "]" }
	final := func(values string) string { return "final " + read(values) }
	testVerdicts(t, "g-set", []verdictCase{
		{"stale before the end", "", []string{add0, read(""), final("0"), final("0,0")}},
		{"missing from the first final read", "lost value", []string{add0, final(""), final("0")}},
		{"unknown and never read", "", []string{add0, unknown1, final("0")}},
		{"unknown and kept", "", []string{add0, unknown1, final("0,1")}},
		{"unknown, read and then lost", "lost value", []string{add0, unknown1, read("1"), final("0")}},
		{"never written", "unwritten value", []string{add0, final("0,7")}},
		{"read before its write", "unwritten value", []string{read("0"), add0, final("0")}},
		{"read although it failed", "unwritten value", []string{add0, `add "element":1 => fail "code":11`, final("0,1")}},
		{"one final read unanswered", "~unanswered final read", []string{add0, final("0"), "final read => timeout"}},
		{"no final read answered", "~unanswered final read, ~nothing to check", []string{add0, read(""), "final read => timeout"}},
		{"nothing written", "~nothing to check", []string{read(""), final("")}},
		{"no write succeeds", "request never succeeds", []string{unknown1, final("")}},
	})
}

func TestAFinalCountIsTheAcknowledgedSumPlusSomeUnknownAdditions(t *testing.T) {
	add := func(delta int, outcome string) string { return fmt.Sprintf(`add "delta":%d => %s`, delta, outcome) }
	final := func(value any) string { return fmt.Sprint(`final read => ok "value":`, value) }
	unsure := func(value int) []string { // it allows 15, 17, 19, 22, 24 and 26
		return []string{add(19, "ok"), add(7, "timeout"), add(-2, "timeout"), add(-2, "timeout"), final(value)}
	}
	testVerdicts(t, "pn-counter", []verdictCase{
		{"no additions", "~nothing to check", []string{final(0)}},
		{"a count from nowhere", "wrong counter", []string{final(1)}},
		{"no final read", "~nothing to check", []string{add(1, "ok")}},
		{"the sum", "", []string{add(4, "ok"), add(-7, "ok"), `read => ok "value":4`, final(-3)}},
		{"one read of two is wrong", "wrong counter", []string{add(4, "ok"), add(3, "ok"), final(7), final(3)}},
		{"a failed addition counts", "wrong counter", []string{add(4, "ok"), add(3, `fail "code":11`), final(7)}},
		{"beyond 64 bits", "wrong counter", []string{add(0, "ok"), final("18446744073709551616")}},
		{"the lowest", "", unsure(15)},
		{"the highest", "", unsure(26)},
		{"in a gap", "wrong counter", unsure(20)},
		{"too low", "wrong counter", unsure(13)},
	})
}

func TestLinKVFailsForErrorsOnlyIfTheHistoryContradictsThem(t *testing.T) {
	const (
		write1, write2 = `write "key":0,"value":1 => ok`, `write "key":0,"value":2 => ok`
		missing        = `read "key":0 => fail "code":20`
		rejected       = `cas "key":0,"from":1,"to":3 => fail "code":22`
	)
	for _, c := range []struct {
		name  string
		fails bool
		lines []string
	}{
		{"read before the write", false, []string{missing, write1}},
		{"read of another key", false, []string{`write "key":1,"value":1 => ok`, missing}},
		{"read after the write", true, []string{write1, missing}},
		{"cas of another value", false, []string{write1, write2, rejected}},
		{"cas after a write that may have happened", false, []string{`write "key":0,"value":2 => timeout`, write1, rejected}},
		{"cas of the current value", true, []string{write2, write1, rejected}},
		{"a timeout too", true, []string{write2, rejected, `cas "key":0,"from":1,"to":3 => timeout`}},
		{"another error", true, []string{write2, `cas "key":0,"from":1,"to":3 => fail "code":11`}},
	} {
		got := strings.Split(verdict(history("lin-kv", c.lines...), check.Options{}), ", ")
		if c.fails != slices.Contains(got, "request never succeeds") || !c.fails != slices.Contains(got, "~nothing to check") {
			t.Errorf("%s: got %q", c.name, got)
		}
	}
}

func TestAvailabilityIsALowerBoundOnTheShareOfSuccesses(t *testing.T) {
	run := history("unique-ids", `generate => ok "id":1`, `generate => ok "id":2`, `generate => fail "code":11,"text":"busy"`,
		"generate => timeout", "generate => timeout")
	for required, want := range map[float64]string{0: "", 0.4: "", 0.41: "availability too low", 1: "availability too low"} {
		if got := verdict(run, check.Options{Availability: required}); got != want {
			t.Errorf("availability %v: got %q, want %q", required, got, want)
		}
	}
	const want = `2 of 5 requests succeeded, but --availability requires 99.9%: 2 got no response and 1 got error 11 ("busy")`
	if got := check.Run(run, check.Options{Availability: 0.999}).Findings[0].Text; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
