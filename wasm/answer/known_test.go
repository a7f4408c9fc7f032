package answer_test

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"quorumlab/wasm/answer"
)

// Each file is a scenario whose comments say what its card must show: "# verdict:", "# fix:" with settings or none, and regular
// expressions after "# says:" and "# never:".
func TestCardsOfKnownRuns(t *testing.T) {
	files, _ := filepath.Glob("testdata/cards/*.txt")
	if len(files) == 0 {
		t.Fatal("there are no scenarios")
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			script, run := runText(t, string(text))
			card := answer.Of(script, run)
			t.Log("\n" + printed(card))
			if citing[run.Recording().Head().Protocol().Name] != nil {
				checkClaims(t, run.Recording())
			}
			demands := regexp.MustCompile(`(?m)^# (verdict|says|never|fix): (.+)$`).FindAllStringSubmatch(string(text), -1)
			if len(demands) == 0 {
				t.Error("the file demands nothing")
			}
			for _, demand := range demands {
				switch kind, want := demand[1], demand[2]; kind {
				case "verdict":
					if card.Verdict != want {
						t.Errorf("the verdict is not %s", want)
					}
				case "fix":
					if got := cmp.Or(answer.WithFix(script, run).Fix, &answer.Fix{Settings: "none"}); got.Settings != want {
						t.Errorf("the fix is %s, not %s", got.Settings, want)
					}
				default:
					if regexp.MustCompile(want).MatchString(printed(card)) != (kind == "says") {
						t.Errorf("it is false that the card %s: %s", kind, want)
					}
				}
			}
		})
	}
}

func printed(c *answer.Card) string {
	text := c.Label + ": " + c.Title + "\n" + c.Text + "\n"
	for _, counter := range c.Counters {
		text += strings.TrimSpace(counter.Name+": "+counter.Value+" "+counter.Note) + "\n"
	}
	for i, s := range c.Why {
		text += fmt.Sprintf("%d. %s (%s)\n", i+1, s.Text, s.At)
	}
	return text
}
