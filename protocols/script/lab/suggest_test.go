package lab_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/script"
	"quorumlab/protocols/script/lab"
)

func TestSuggestionsSayWhatWasObserved(t *testing.T) {
	l, right := counterLab(t), read(t, "counter.py")
	for _, c := range []struct{ old, new, line, reason string }{
		{`["total", "last"]`, `["total"]`, "durable", "lost `self.last`."},
		{"seq > self", "seq != self", "self.total += n", "for a message that the node had received before"},
		{"seq == self.seq and ", "", "def on_total", "never uses its parameter `seq`"},
		{"seq == self.seq", "seq > self.seq", "if seq > self.seq", "never true"},
		{"self.total += n", "self.total *= n", "self.total *= n", "no step changed `self.total`"},
		{`set_timer("retry", 100)`, "pass", "def timer_retry", "its timer was never set"},
		{"self.total += n", "self.totl += n", "", ""},
	} {
		t.Run(c.new, func(t *testing.T) {
			submission := strings.Replace(right, c.old, c.new, 1)
			g := l.Grade(submission, "secret", script.Lookup(nil))
			failed := func(r lab.Result) bool { return r.Status == lab.Failed }
			for !g.Step(0) && !slices.ContainsFunc(g.Results, failed) {
			}
			r := g.Results[slices.IndexFunc(g.Results, failed)]
			if c.line == "" {
				if r.Line == 0 || len(r.Suggestions()) > 0 {
					t.Errorf("an error has a line and no guesses, but got %+v", r)
				}
				return
			}
			lines := strings.Split(submission, "\n")
			if len(r.Suggestions()) != 3 || r.Line != r.Suggestions()[0].Line || !slices.ContainsFunc(r.Suggestions(), func(s lab.Suggestion) bool {
				return strings.Contains(lines[s.Line-1], c.line) && strings.Contains(s.Reason, c.reason)
			}) {
				t.Errorf("line %d, and %+v", r.Line, r.Suggestions())
			}
		})
	}
}
