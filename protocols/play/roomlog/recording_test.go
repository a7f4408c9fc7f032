package roomlog

import (
	"strings"
	"testing"

	"quorumlab/protocols/recorded"
)

func TestARoomPlaysARecordingAndRefusesToChangeIt(t *testing.T) {
	const text = "recording 1\nname T\nseed 1\nmode default\nconsistency linearizable\nserver a\n" +
		"1ms start a\n2ms fault crash a\n3ms fault restart a\nfail broken\n3ms end\n"
	for _, version := range []int{PlayingVersion - 1, PlayingVersion} {
		l := &lesson{New(recorded.Lookup(nil)), t, 1_700_000_000 * second}
		l.must(0, Entry{Is: "open", V: version, Can: equals, Scenario: text})
		l.must(0, Entry{Is: "join", U: "u1", Name: "Ada"})
		l.must(1, Entry{Is: "seek", At: saw(1_500)})
		for _, is := range []string{"act", "branch", "incident", "script", "challenge", "own"} {
			if _, v := l.Check(Entry{Is: is, By: 1, Do: "heal", At: saw(1_500)}); !strings.Contains(v.Say, "read-only") {
				t.Errorf("version %d, %s: got %+v", version, is, v)
			}
		}
		if e := l.runTo(second).Recording().Head().Ending(); e == nil || e.Text != "broken" || e.Event != 5 {
			t.Errorf("version %d: the run ends with %+v", version, e)
		}
	}
}
