package recording

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/engine"
)

func sample(t testing.TB) string {
	text, err := os.ReadFile("testdata/every-step.txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func mustParse(t interface{ Fatal(...any) }, text string) *Recording {
	r, err := Parse(text)
	if err != nil {
		t.Fatal(err, "\n", text)
	}
	return r
}

func TestARecordingOpensHoweverItWasSaved(t *testing.T) {
	want := mustParse(t, sample(t)).String()
	for name, text := range map[string]string{
		"unchanged":        want,
		"CRLF and a BOM":   "\ufeff" + strings.ReplaceAll(want, "\n", "\r\n"),
		"indented":         "\n\t" + strings.ReplaceAll(want, "\n", "  \n\t"),
		"no indentation":   strings.ReplaceAll(want, "\n  ", "\n"),
		"no final newline": strings.TrimSpace(want),
		"annotated":        "# from CI\n" + strings.Replace(want, "fault heal", "fault heal # look here", 1) + "# done\n",
	} {
		if !Is(text) || mustParse(t, text).String() != want {
			t.Errorf("%s: it opens as another text", name)
		}
	}
	for _, text := range []string{"", "cluster raft", "recording = 1\n", "recording1 = 2", "recording ", "# recording 1"} {
		if Is(text) {
			t.Errorf("%q is taken for a recording", text)
		}
	}
}

func TestAnyStringSurvives(t *testing.T) {
	r := mustParse(t, sample(t))
	for seed := range 300 {
		text := rapid.String().Example(seed) + string(rapid.SliceOf(rapid.Byte()).Example(seed))
		r.Steps[0].Events[0].Text = text
		if got := mustParse(t, r.String()).Steps[0].Events[0].Text; got != text {
			t.Fatalf("%q became %q", text, got)
		}
	}
}

func TestEveryTruncationAndLineEditIsAnErrorWithALine(t *testing.T) {
	text := mustParse(t, sample(t)).String()
	check := func(damaged string, from int) {
		t.Helper()
		_, err := Parse(damaged)
		if e, ok := errors.AsType[*engine.ProgramError](err); !ok || e.Line < from || e.Line > strings.Count(damaged, "\n")+1 {
			t.Fatalf("got %v, want an error from line %d on:\n%s", err, from, damaged)
		}
	}
	for size := range strings.LastIndex(text, " checksum") {
		check(text[:size], strings.Count(text[:size], "\n"))
	}
	lines := slices.Collect(strings.Lines(text))
	for i, line := range lines {
		check(strings.Join(slices.Delete(slices.Clone(lines), i, i+1), ""), i)
		check(strings.Join(slices.Insert(slices.Clone(lines), i, line), ""), i+2)
	}
}

func TestAnImpossibleLineIsNamed(t *testing.T) {
	for _, c := range [][3]string{
		{"recording 1", "recording 3", "has format 3"},
		{"linearizable", "strong", "one of linearizable, sequential"},
		{"server n1", "server KV1", "duplicate host KV1"},
		{"server n1", `server "a b"`, "invalid host name"},
		{"receive kv1 m1", "receive kv9 m1", "the hosts are kv1, n1, alice, Bob_2"},
		{"receive kv1 m1", "receive n1 m1", "was sent to kv1"},
		{"receive kv1 m3", "receive kv1 m1", "no longer in flight"},
		{"receive kv1 m3", "receive kv1 m0", "no earlier line"},
		{"0.009000s", "0.007000s", "out of order"},
		{"0.805000s end", "2h end", "limit of 1h"},
		{"refuse kv1", "receive kv1", "kv1 has crashed"},
		{"restart kv1", "restart n1", "still running"},
		{"start Bob_2", "wake Bob_2", "has not started"},
		{"retransmit kv1 m8", "retransmit kv1 m9", "not a lost message"},
		{"ok op2", "ok op1", "not in progress"},
		{"crash kv1", "crash alice", "clients don't crash"},
		{"crash kv1", "pause kv1", "pause is not supported"},
		{"kv1 | n1", "kv1 n1", "expected partition HOST"},
		{"kv1 | n1", "kv1 | kv1", "given twice"},
		{"loss=50%", "loss=150%", "from 0% to 100%"},
		{"loss=50%", "dup=5%", "no option dup"},
		{"0.805000s end", "0.805000s end checksum=0", "edited or damaged"},
	} {
		before, after, _ := strings.Cut(sample(t), c[0])
		_, err := Parse(before + c[1] + after)
		if e, ok := errors.AsType[*engine.ProgramError](err); !ok || e.Line != strings.Count(before, "\n")+1 || !strings.Contains(e.Text, c[2]) {
			t.Errorf("%s: got %v, want %q on its line", c[1], err, c[2])
		}
	}
	if _, err := Parse(sample(t) + strings.Repeat("\n", BytesMax)); err == nil || !strings.Contains(err.Error(), "16 MiB") {
		t.Errorf("a text over the limit gives %v", err)
	}
}
