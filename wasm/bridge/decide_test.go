package bridge_test

import (
	"slices"
	"strings"
	"testing"
)

// abandoned is a saga whose orchestrator is made to give up on a charge that went through.
const abandoned = "cluster saga customer=1 latency=10ms\ncut n2 n1\ncommand c1 buy\nat 60ms decide n1 timeout abandon\nrun 1s\n"

func TestTheStoryOfADecisionNamesTheChoice(t *testing.T) {
	p := newPage(t)
	p.play(abandoned)
	s := p.story("")
	if !slices.ContainsFunc(s.titles(), func(title string) bool { return strings.HasSuffix(title, " will choose “abandon”") }) {
		t.Errorf("chapters %q", s.titles())
	}
	if o := s.Outcome; !strings.Contains(o.Text, " chose “abandon” in its “timeout” decision.") || strings.Contains(o.Text, "decide n1") {
		t.Errorf("outcome %+v", o)
	}
}

func TestVaryKeepsADecision(t *testing.T) {
	p := newPage(t)
	p.play(abandoned)
	if v := p.vary("latency=20ms"); !strings.Contains(v.Text, " decide n1 timeout abandon\n") || len(v.Dropped) > 0 {
		t.Errorf("got %+v", v)
	}
}

func TestASettingThatOnlyAvoidsADecisionIsNoFix(t *testing.T) {
	p := newPage(t)
	p.play(abandoned)
	if got := p.fix(); got != (fix{}) {
		t.Errorf("got %+v", got)
	}
}
