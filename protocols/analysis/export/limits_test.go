package export

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/mutex"
	"quorumlab/protocols/scenario"
)

func TestCSVStopsAtTheRowLimit(t *testing.T) {
	s, err := scenario.Parse("cluster mutex\ncommand n1 acquire\nrun 1s\n", func(string) *engine.Protocol { return &mutex.Protocol })
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(s)
	if err != nil {
		t.Fatal(err)
	}
	recording := result.Main().Recording()
	events := recording.Trace().Len()
	for maxRows, cut := range map[int]bool{events + 1: false, events: true, 5: true} {
		r, err := newRun(recording, Options{})
		if err != nil {
			t.Fatal(err)
		}
		r.csv(maxRows)
		if rows := strings.Count(string(r.out), "\n"); rows != maxRows || r.Events != rows-1 || r.Of != events || strings.Contains(r.Limit, "1,048,576") != cut {
			t.Errorf("at most %d rows: got %d, and %+v", maxRows, rows, r.Summary)
		}
	}
}

func TestMermaidTextEscapesOnlyWhatMermaidInterprets(t *testing.T) {
	for text, want := range map[string]string{
		`end: "a" 5% $1`:           `end: "a" 5% $1`,
		"#35; <b>&":                "#35;35#59; #60;b#62;#38;",
		"%%{init}%% $$x$$":         "#37;%{init}#37;% #36;$x#36;$",
		"wrap: nowrap:x":           "wrap#58; nowrap#58;x",
		`a\n\N\t\`:                 `a#92;n#92;N\t\`,
		"style:a#b":                "style#58;a#35;b",
		"```ﬂ°°60¶ß":               "#96;#96;#96;#64258;°°60#182;ß",
		strings.Repeat("abc ", 12): strings.Repeat("abc ", 10) + "<br/>abc abc ",
		strings.Repeat("é", 1001):  strings.Repeat("é", 1000) + "…",
	} {
		if got := mermaidText(text); got != want {
			t.Errorf("%q became %q, not %q", text, got, want)
		}
	}
}
