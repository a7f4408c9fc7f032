package bridge_test

import (
	"strings"
	"testing"
)

type (
	standing struct {
		From, Did int
		Until     int64
		Actions   *int
		Locked    []string
		Left      []struct {
			Verb     string
			Left, Of int
		}
		Goals []struct {
			Line            int
			Text, Got, Near string
			OK              bool
		}
		Reached int
	}
	judged struct {
		More    bool
		Passed  int
		Actions string
		Verdict *struct {
			Reached                  bool
			Event, Line              int
			T                        int64
			Goal, Got, Refused, Text string
			Says                     string
			Seed                     uint64
		}
		Error *struct {
			Line int
			Text string
		}
	}
)

const (
	threeServers = "cluster raft-small nodes=3 seed=1\ncommand n1 campaign\nrun until=leader n1\nrun 100ms\nexpect leader n1\ncrash n1\nrun 2s\n"
	anotherLeads = "goal leader term=2\ngoal not crashed n1\nbudget crash=1 restart=1\nlock n3\nactions 2\nfrom 110ms\nwithin 2s\n"
)

func (p *page) challenged(into *run, format string, args ...any) standing {
	p.t.Helper()
	var c struct{ Challenge standing }
	p.ask(&c, format, args...)
	if into != nil {
		*into = p.run(format, args...)
	}
	return c.Challenge
}

// judge asks until there is a verdict.
func (p *page) judge(s string, k int) judged {
	p.t.Helper()
	var j judged
	p.ask(&j, "judge %s %d events=20", s, k)
	for j.More && j.Error == nil {
		j = judged{}
		p.ask(&j, "judge %s events=20", s)
	}
	if j.Error != nil || j.Verdict == nil {
		p.t.Fatalf("judge %s %d: got %+v", s, k, j)
	}
	return j
}

func TestASessionWithAChallengeBeginsWhereTheRulesSayAndTellsWhatIsLeft(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	var r run
	c := p.challenged(&r, "challenge a\n%s", anotherLeads)
	if r.At != c.From || r.Keep != 0 || len(r.Events) != c.From || r.Now != 110_000 || !strings.Contains(r.Text, "command n1 campaign") || strings.Contains(r.Text, "crash n1") {
		t.Errorf("it begins as %+v, told as %+v", c, r)
	}
	if c.Until != 2_110_000 || c.Did != 0 || *c.Actions != 2 || len(c.Left) != 2 || c.Left[0].Verb != "crash" || c.Left[0].Left != 1 || c.Locked[0] != "n3" || c.Reached != 0 {
		t.Errorf("it stands as %+v", c)
	}
	if g := c.Goals; len(g) != 2 || g[0].Text != "leader term=2" || g[0].OK || g[0].Got != "no" || g[0].Near != "Still to achieve: a server is the leader of term 2" || g[1].Line != 2 || !g[1].OK {
		t.Errorf("the goals stand as %+v", c.Goals)
	}
}

func TestWhatTheRulesForbidIsRefusedAtTheActAndSaysWhatIsLeft(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	start := p.run("challenge a\n%s", anotherLeads)
	for line, want := range map[string]string{
		"crash n3":  "n3 is locked in this challenge: no action can target it",
		"pause n1":  "pause is not allowed in this challenge; remaining actions: crash (1 of 1), restart (1 of 1)",
		"cut n1 n2": "cut is not allowed in this challenge",
	} {
		if got := p.refused("act a %d\n%s", start.At, line); !strings.Contains(got, want) {
			t.Errorf("%s: expected %q, got %q", line, want, got)
		}
	}
	if got := p.refused("act a 3\ncrash n1"); !strings.Contains(got, "the challenge begins at 110ms") {
		t.Errorf("before the beginning: got %q", got)
	}
	c := p.challenged(nil, "act a %d\ncrash n1", start.At)
	if c.Did != 1 || *c.Actions != 1 || c.Left[0].Left != 0 || c.Left[1].Left != 1 {
		t.Errorf("after a crash it stands as %+v", c)
	}
	if got := p.refused("act a %d\ncrash n2", start.At+1); !strings.Contains(got, "crash is only allowed once in this challenge; remaining actions: restart (1 of 1)") {
		t.Errorf("a second crash: got %q", got)
	}
	var f struct{ Frame struct{ Challenge standing } }
	p.ask(&f, "frame a %d", start.At)
	if c := f.Frame.Challenge; c.Did != 0 || c.Left[0].Left != 1 {
		t.Errorf("before the crash it stands as %+v", c)
	}
	if c := p.challenged(nil, "act a %d\ncrash n2", start.At); c.Did != 1 || c.Left[0].Left != 0 {
		t.Errorf("another crash in its place: it stands as %+v", c)
	}
}

func TestAnActAtTheBeginningIsDoneWhereTheChallengeBegins(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	start := p.run("challenge a\n%s", anotherLeads)
	p.run("extend a 900000")
	r := p.run("act a %d\ncrash n1", start.At)
	if !strings.Contains(r.Text, "at 110ms crash n1\n") {
		t.Errorf("expected the crash at 110ms, got %s", r.Text)
	}
	if v := p.judge("a", r.At).Verdict; v.Refused != "" {
		t.Errorf("got %+v", v)
	}
}

func TestAnActInTimeIsAllowedWhereTheRunWasLookedAtFurtherOn(t *testing.T) {
	p := newPage(t)
	p.run("open a\ncluster mutex nodes=2 seed=1\ncommand n1 acquire\nrun 1s\n")
	r := p.run("challenge a\ngoal inside n2\nbudget command=1\nfrom 1s\nwithin 2s\n")
	p.run("extend a 60000000")
	if c := p.challenged(nil, "act a %d 1500000\ncommand n2 acquire", r.At); c.Did != 1 {
		t.Errorf("it stands as %+v", c)
	}
	if got := p.refused("act a %d 4000000\ncommand n2 acquire", r.At); !strings.Contains(got, "time ran out at 3000ms") {
		t.Errorf("too late: got %q", got)
	}
}

func TestAnAttemptIsJudgedOnAFreshWorldAndComesToTheEventThatThePageShows(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	start := p.run("challenge a\n%s", anotherLeads)
	none := p.judge("a", start.At).Verdict
	if none.Reached || none.Event != 0 || none.Goal != "leader term=2" || none.Says != "Goal never met: a server is the leader of term 2." || none.Line != 1 || none.Seed != 1 || !strings.HasPrefix(none.Text, "expected leader term=2: never true between") {
		t.Errorf("nothing done: got %+v", none)
	}
	crash := p.run("act a %d\ncrash n1", start.At)
	half := p.judge("a", crash.At).Verdict
	if half.Reached || half.Goal != "not crashed n1" || half.Got != "yes" || half.Event <= crash.At {
		t.Errorf("a crash alone: got %+v", half)
	}
	p.run("extend a 1000000")
	back := p.run("act a %d\nrestart n1", half.Event)
	p.run("extend a 2000000")
	if c := p.challenged(nil, "extend a 2000001"); c.Reached != 0 || !c.Goals[0].OK || !c.Goals[1].OK {
		t.Errorf("n1 must be running at the deadline, but before it the page stands at %+v", c)
	}
	c := p.challenged(nil, "extend a 2110000")
	v := p.judge("a", back.At).Verdict
	if !v.Reached || v.Event != c.Reached || v.Event <= crash.At || v.T != c.Until {
		t.Errorf("crash and restart: got %+v, and the page stands at %+v", v, c)
	}
	p.run("act a %d\nrestart n1", crash.At)
	if early := p.challenged(nil, "extend a 121000"); early.Reached != 0 {
		t.Errorf("after going back it stands as %+v", early)
	}
}

func TestAnAchievedGoalIsNotAskedForAgainBeforeTheDeadline(t *testing.T) {
	const achieved, open = "Achieved earlier: n2 is down. The attempt is decided at the deadline", "Still to achieve: n2 is down"
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	start := p.run("challenge a\ngoal crashed n2\ngoal not crashed n1\nbudget crash=1 restart=1\nfrom 110ms\nwithin 2s")
	idle := p.run("extend a 300000")
	crash := p.run("act a %d\ncrash n2", idle.Count)
	restart := p.run("act a %d\nrestart n2", crash.At)
	if c := p.challenged(nil, "extend a 1000000"); c.Goals[0].Near != achieved || !c.Goals[0].OK || c.Reached != 0 {
		t.Errorf("after the restart: got %+v", c)
	}
	c := p.challenged(nil, "extend a 2110000")
	if v := p.judge("a", restart.At).Verdict; !v.Reached || c.Reached != v.Event {
		t.Errorf("at the deadline: the verdict is %+v, and the page shows %+v", v, c)
	}
	var back struct{ Frame struct{ Challenge standing } }
	if p.ask(&back, "frame a %d", start.At); back.Frame.Challenge.Goals[0].Near != open {
		t.Errorf("looking back at the start: got %+v", back)
	}
	if c := p.challenged(nil, "branch a %d other", restart.At); c.Goals[0].Near != achieved {
		t.Errorf("on a branch from the restart: got %+v", c)
	}
	p.run("act a %d\ncrash n3", start.At)
	if c := p.challenged(nil, "extend a 2110000"); c.Goals[0].Near != open || c.Reached != 0 {
		t.Errorf("after replacing the attempt: got %+v", c)
	}
}

func TestAnAttemptOfNobodyIsJudgedBesideTheRunWhichStaysAsItIs(t *testing.T) {
	p := newPage(t)
	was := p.run("open a\n%s", threeServers)
	tried := func(script, start string) (j judged) {
		p.ask(&j, "judge a tried events=20\n%s", anotherLeads+"\n----\n"+script+"\n----\n"+start)
		for j.More && j.Error == nil {
			j = judged{}
			p.ask(&j, "judge a events=20")
		}
		return j
	}
	if v := tried("at 111ms crash n1\nat 900ms restart n1", threeServers).Verdict; v == nil || !v.Reached {
		t.Errorf("crash and restart: got %+v", v)
	}
	if v := tried("at 111ms crash n1", threeServers).Verdict; v == nil || v.Reached || v.Goal != "not crashed n1" {
		t.Errorf("a crash alone: got %+v", v)
	}
	if now := p.run("extend a 0"); now.Count != was.Count || now.Hash != was.Hash {
		t.Errorf("the run has gone from %d events to %d", was.Count, now.Count)
	}
	for start, want := range map[string]string{"cluster mutex nodes=3\n": "mutex", "cluster raft-small nodes=0\n": "nodes"} {
		if e := tried("at 111ms crash n1", start).Error; e == nil || !strings.Contains(e.Text, want) {
			t.Errorf("%s: got %+v", start, e)
		}
	}
}

func TestACheckEndsAlthoughTheChallengeIsStartedOver(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	crash := p.run("act a %d\ncrash n1", p.run("challenge a\n%s", anotherLeads).At)
	var j judged
	if p.ask(&j, "judge a %d events=1", p.run("act a %d\nrestart n1", crash.At).At); !j.More {
		t.Fatalf("the check has already ended: %+v", j)
	}
	p.run("challenge a\n%s", anotherLeads)
	for j.More {
		j = judged{}
		p.ask(&j, "judge a events=20")
	}
	if j.Verdict == nil || !j.Verdict.Reached {
		t.Errorf("got %+v, want the verdict on the earlier attempt", j)
	}
}

func TestTheActionsOfAVerdictWinAgainAsAnAttempt(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	if got := p.refused("judge a attempt\ncrash n1"); !strings.Contains(got, "this session has no challenge") {
		t.Errorf("got %q", got)
	}
	crash := p.run("act a %d\ncrash n1", p.run("challenge a\n%s", anotherLeads).At)
	won := p.judge("a", p.run("act a %d\nrestart n1", crash.At).At)
	var again judged
	p.ask(&again, "judge a attempt\n%s", won.Actions)
	if strings.Count(won.Actions, "at ") != 2 || again.Verdict == nil || !again.Verdict.Reached || *again.Verdict != *won.Verdict {
		t.Errorf("the actions %q: got %+v, want %+v", won.Actions, again.Verdict, won.Verdict)
	}
	if got := p.refused("judge a attempt\ncluster nodes=5"); !strings.Contains(got, "the rules do not allow choosing") {
		t.Errorf("got %q", got)
	}
}

func TestRulesThatMakeNoSenseAreRefusedWithTheirLineAndLeaveTheSessionAsItWas(t *testing.T) {
	p := newPage(t)
	was := p.run("open a\n%s", threeServers)
	var r run
	p.ask(&r, "challenge a\ngoal leader n1\nbudget fly=1\n")
	if r.Error == nil || r.Error.Line != 2 || !strings.Contains(r.Error.Text, "budget: expected an action or a command") {
		t.Errorf("got %+v", r.Error)
	}
	if got := p.refused("judge a 3"); !strings.Contains(got, "this session has no challenge") {
		t.Errorf("got %q", got)
	}
	if now := p.run("extend a 3000000"); now.Hash == "" || now.Count < was.Count || now.Text != "" {
		t.Errorf("the session has changed: %+v", now)
	}
}

func TestGoalsThatAreJudgedAtTheEndAreReachedOnceTheTimeIsOver(t *testing.T) {
	p := newPage(t)
	p.run("open a\n%s", threeServers)
	for until, want := range map[int]bool{1_100_000: false, 3_000_000: true} {
		p.run("challenge a\ngoal leader n1\nbudget crash=1\nfrom 110ms\nwithin 1s\njudge\n")
		r := p.run("extend a %d", until)
		last := r.Keep + len(r.Events)
		var f struct{ Frame struct{ Challenge standing } }
		p.ask(&f, "frame a %d", last)
		if at := f.Frame.Challenge.Reached; (at > 0) != want || want && at >= last {
			t.Errorf("at %dµs it was reached at event %d of %d", until, at, last)
		}
	}
}
