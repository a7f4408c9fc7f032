package recording

import (
	"errors"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

func citedSample(t *testing.T) string {
	text, err := os.ReadFile("testdata/cited.txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestAnExplanationSurvivesPrintingAndIsInTheChecksum(t *testing.T) {
	text := mustParse(t, citedSample(t)).String()
	want := Explanation{Title: "lost value", Hint: "Retry.", Citations: []Citation{
		{Message: 3, Text: "n0 acknowledges 5."}, {Message: 2, Text: "n0 forwards 5."}, {Message: 2, Landed: true, Text: "The copy is lost."}}}
	if r := mustParse(t, text); !reflect.DeepEqual(r.Explanation, want) || r.ExcerptOf != 3 || r.Check().Title != "lost value" {
		t.Errorf("it was read as:\n%s", r)
	}
	if _, err := Parse(strings.Replace(text, "Retry", "Wait", 1)); err == nil {
		t.Error("an edited hint matches the checksum")
	}
}

func TestAnImpossibleLineOfFormat2IsNamed(t *testing.T) {
	for _, c := range []struct {
		old, new, want string
		later          int // lines between the edit and the error
	}{
		{"recording 2", "recording 1", "consistency", 4},
		{`checker "broadcast"`, `checker ""`, "name is empty", 0},
		{"excerpt 3", "excerpt 0", "not 0", 0},
		{"excerpt 3", "excerpt 2", "more messages than the 2", 12},
		{"server n1", "excerpt 3", "directly follow", 0},
		{"pause n0", "resume n0", "n0 is not paused", 0},
		{"resume n0", "pause n0", "already paused", 0},
		{"pause n0", "pause", "expected pause HOST", 0},
		{`send m3 c1 response "broadcast_ok"`, `read op1 "x"`, "no operations", 0},
		{`fail "n1 lacks 5"`, `title "x"`, "must follow a fail", 0},
		{`hint "Retry."`, `title "x"`, "already has a title", 0},
		{"lost value", strings.Repeat("x", TitleMax+1), "limit of 80 bytes", 0},
		{"m3 sent", "m4 sent", "no earlier line introduces m4", 0},
		{"m3 sent", "m3 landed", "has not landed", 0},
		{"m3 sent", "step 5ms", "no step has the time 0.005000s", 0},
		{"m3 sent", "step", "n0 acknowledges", 0},
		{`hint "Retry."`, `lesson "../admin"`, "a lesson's name", 0},
		{`hint "Retry."`, `rule ""`, "the rule is empty", 0},
		{"m3 sent", "m3 got", "sent or landed", 0},
		{`"n0 forwards 5."`, `""`, "sentence is empty", 0},
		{"cite m3", strings.Repeat("cite m1 sent x\n", CitationsMax) + "cite m3", "at most 10 citations", CitationsMax},
		{"9.000000s end", "25h end", "limit of 24h", 0},
	} {
		before, after, _ := strings.Cut(citedSample(t), c.old)
		_, err := Parse(before + c.new + after)
		e, ok := errors.AsType[*engine.ProgramError](err)
		if line := strings.Count(before, "\n") + 1 + c.later; !ok || e.Line != line || !strings.Contains(e.Text, c.want) {
			t.Errorf("%s: got %v, want %q on line %d", c.new, err, c.want, line)
		}
	}
}

func TestEachFormatHasItsOwnLimitOfHosts(t *testing.T) {
	for limit, header := range map[int]Header{50: {Consistency: "linearizable"}, 128: {Checker: "echo"}} {
		text := string(header.Append(nil))
		for i := range limit {
			text += fmt.Sprintln("server", fmt.Sprint("n", i))
		}
		mustParse(t, text+"1s end\n")
		if _, err := Parse(text + "client c\n1s end\n"); err == nil || !strings.Contains(err.Error(), fmt.Sprint("at most ", limit)) {
			t.Errorf("one host more than %d gives %v", limit, err)
		}
	}
}
