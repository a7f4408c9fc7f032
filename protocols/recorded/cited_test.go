package recorded

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/scenario"
)

func TestACheckerExplainsItsVerdictInItsOwnWords(t *testing.T) {
	data, err := os.ReadFile("../internal/recording/testdata/cited.txt")
	if err != nil {
		t.Fatal(err)
	}
	failed := string(data)
	passed, _, _ := strings.Cut(failed, "9.000000s test")
	const explanation = `Lost value.
n1 lacks 5.
Retry.
This is an excerpt, with 3 of the run's 3 messages.
3ms n0 c1: n0 acknowledges 5.
3ms n0 n1: n0 forwards 5.
4ms n0 n1: The copy is lost.
It opens at 3ms, cited: true`
	for text, want := range map[string]string{
		strings.Replace(failed, "n1 lacks", "a read lacks", 1): "Failed: " + strings.Replace(explanation, "n1 lacks", "A read lacks", 1),
		failed: "Failed: " + explanation,
		strings.Replace(failed, "  fail", "  abort", 1): "Not checked: " + explanation,
		strings.Replace(passed, "excerpt 3\n", "", 1) + "9s end\n": "Passed: No failure in this run.\n" +
			"The broadcast checker found no failure.\nIt opens at 0ms, cited: false",
	} {
		w := play(t, text).Main().Recording().Head()
		p := w.Protocol()
		a := engine.AnswerOf(p, w.Snapshot(nil))
		got := fmt.Sprintf("%s: %s\n%s\n", a.Label, a.Title, a.Detail)
		for _, reason := range a.Why {
			got += p.Display(fmt.Sprintf("%v %v %v: %s\n", reason.Moment.At, reason.Pins[0], reason.Pins[1], reason.Text))
		}
		at, cited := scenario.RecordedEvidence(p)
		if got += fmt.Sprintf("It opens at %v, cited: %v", at.At, cited); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestTheMostHostsPlayForTheLongestTime(t *testing.T) {
	text := string(recording.Header{Checker: "echo"}.Append(nil))
	for i := range recording.HostsMax2 {
		text += fmt.Sprintf("server n%d\n%dms start n%d\n", i, i+1, i)
	}
	text += "  send m1 n0 request echo\n1s fault pause n127\n2s fault resume n127\n24h receive n0 m1\n24h end\n"
	output := play(t, text).Output()
	for _, want := range []string{"n127 is paused.", "n127 resumes.", "n0 receives echo from n127."} {
		if !strings.Contains(output, want) {
			t.Errorf("the narration lacks %q:\n%s", want, output)
		}
	}
}
