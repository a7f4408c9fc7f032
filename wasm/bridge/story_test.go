package bridge_test

import (
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"quorumlab/protocols/sim"
)

type scoredFrame struct {
	Frame struct {
		T     int64
		Score struct {
			Sent, Acknowledged, Failed int
			P99                        *int64
		}
		Harm []struct {
			Name, Items string
			Count       int
		}
	}
}

func (p *page) scoreAt(k int) scoredFrame { return request[scoredFrame](p, "frame 1 %d", k) }

func (p *page) countAt(t int64) int { return request[run](p, "count 1 %d", t).Count }

func playBuiltIn(t *testing.T, protocol, name string) *page {
	t.Helper()
	p := newPage(t)
	p.play(readScenario(t, builtInFiles(t, protocol, name)[0]))
	return p
}

func TestStoryOfAStaleReadSaysWhatItReturned(t *testing.T) {
	o := playBuiltIn(t, "single-copy", "two-servers").story("").Outcome
	if !strings.Contains(o.Text, "get returned nothing.") {
		t.Errorf("outcome %+v", o)
	}
}

func TestStoryOfALostWrite(t *testing.T) {
	p := playBuiltIn(t, "kafka", "acks-1")
	s := p.story("")
	if want := []string{"Network partition", "n1 crashes", "n2 is elected"}; !slices.Equal(s.titles(), want) {
		t.Fatalf("chapters %q, want %q", s.titles(), want)
	}
	if c := s.Chapters[0]; !strings.HasPrefix(c.Caption, "With acks=1, the leader") {
		t.Errorf("the first caption is not the description: %q", c.Caption)
	}
	harm := s.Chapters[2].Harm
	before, after := p.scoreAt(harm.Event-1).Frame, p.scoreAt(harm.Event).Frame
	if harm.Text != "1 lost write" || before.Harm[0].Count != 0 || after.Harm[0].Count != 1 || after.Harm[0].Items != "m1" {
		t.Errorf("harm %+v; before it %+v, after it %+v", harm, before.Harm, after.Harm)
	}
	if want := []tick{{T: 0, End: 25_000, Lost: after.T}}; !slices.Equal(s.Ticks, want) || s.end() != 9_010_000 {
		t.Errorf("ticks %+v, want %+v; end %d", s.Ticks, want, s.end())
	}
	o := s.Outcome
	if o.Kind != "harm" || o.Title != "1 acknowledged record was lost." {
		t.Errorf("outcome %+v", o)
	}
	for _, want := range []string{"n1 acknowledged m1 to c1 at 25 ms", "The new leader of P0, n2, does not have it", "`acks=1`"} {
		if !strings.Contains(o.Text, want) {
			t.Errorf("the cause lacks %q: %s", want, o.Text)
		}
	}
	open, acknowledged := p.scoreAt(o.Why-1).Frame.Score, p.scoreAt(o.Why).Frame.Score
	if open.Sent != 1 || open.Acknowledged != 0 || open.P99 != nil || acknowledged.Acknowledged != 1 || *acknowledged.P99 != 25_000 {
		t.Errorf("why is not the acknowledgment: before it %+v, after it %+v", open, acknowledged)
	}
}

func TestStoryUpToAnEventHidesTheFuture(t *testing.T) {
	p := playBuiltIn(t, "kafka", "acks-1")
	why := p.story("").Outcome.Why
	s := request[story](p, "story 1 upto=%d", why-1)
	if s.More || s.End != nil || s.Outcome != nil || !slices.Equal(s.Ticks, []tick{{}}) {
		t.Errorf("story %+v", s)
	}
	for _, c := range s.Chapters {
		if c.Event >= why || c.Harm.Text != "" || strings.Contains(c.Caption, "lost") {
			t.Errorf("chapter %+v reveals the future", c)
		}
	}
}

func TestStoriesOfBuiltInScenariosFollowTheRules(t *testing.T) {
	revealing := regexp.MustCompile(`\blost\b|stale|violat|twice|%[^ ]`)
	for _, protocol := range []string{"kafka", "twophase", "paxos", "replication", "rabbitmq"} {
		for _, file := range builtInFiles(t, protocol, "*") {
			t.Run(protocol+"/"+filepath.Base(file), func(t *testing.T) {
				text, p := readScenario(t, file), newPage(t)
				played := p.play(text)
				s := p.story("")
				if len(s.Chapters) < 1 || len(s.Chapters) > 7 || s.Chapters[0].T != 0 || len(s.Ticks) > 200 {
					t.Fatalf("chapters %+v and %d ticks", s.Chapters, len(s.Ticks))
				}
				harmed := false
				for i, c := range s.Chapters {
					if i > 0 && (c.T <= s.Chapters[i-1].T || c.Event <= s.Chapters[i-1].Event || c.T > s.end()) {
						t.Errorf("chapter %+v is out of order", c)
					}
					if c.Title == "" || utf8.RuneCountInString(c.Title) > 60 || revealing.MatchString(c.Title) {
						t.Errorf("bad title %q", c.Title)
					}
					if harmed = harmed || c.Harm.Text != ""; c.Harm.Text != "" && i > 0 && c.Harm.Event < c.Event {
						t.Errorf("the harm of %+v precedes it", c)
					}
				}
				if o := s.Outcome; o != nil {
					counted := false
					for i, h := range p.scoreAt(p.countAt(s.end())).Frame.Harm {
						counted = counted || h.Count > 0 && i < len(sim.HarmKinds()) // correct runs have the later kinds too
					}
					bad := o.Kind == "harm" || o.Kind == "violated"
					if bad != harmed || counted && !bad || bad && o.Why == 0 || !strings.HasSuffix(o.Text, ".") ||
						played.Ended != nil && played.Ended.Reason == "violated" && o.Kind != "violated" {
						t.Errorf("outcome %+v; a chapter has harm: %v; a counter has: %v", o, harmed, counted)
					}
				} else if played.Now > 0 {
					t.Error("no outcome")
				}
				slow := newPage(t)
				slow.play(text)
				slow.story("upto=20")
				if again := slow.story("events=3"); !reflect.DeepEqual(again, s) {
					t.Errorf("with a small budget the story is\n%+v\nwant\n%+v", again, s)
				}
			})
		}
	}
}

func TestAuthorsChaptersReplaceAutomaticOnesUntilAReaderActs(t *testing.T) {
	p := newPage(t)
	p.play("cluster kafka seed=1\ncommand c1 send m1\nrun 1s\nchapter \"n1 goes away\"\ncrash n1\nat 2s chapter Waiting\nrun 12s\nrestart n1\nrun 1s\n")
	s := p.story("")
	if want := []string{"Start", "n1 goes away", "Waiting"}; !slices.Equal(s.titles(), want) || s.Chapters[1].Icon != "crash" || s.Chapters[2].T != 2e6 {
		t.Fatalf("chapters %+v, want %q", s.Chapters, want)
	}
	text := request[run](p, "act 1 %d 1500000\npause n2", p.countAt(1_500_000)).Text
	s = p.story("")
	if got := s.titles(); !slices.Equal(got[:3], []string{"Start", "n1 goes away", "n2 pauses"}) || slices.Contains(got, "Waiting") {
		t.Errorf("after the action: %q", got)
	}
	if s.end() != 15_500_000 || !strings.Contains(text, `chapter "n1 goes away"`) {
		t.Errorf("end %d; text:\n%s", s.end(), text)
	}
}

func TestOutcomeClaimsOnlyWhatWasMeasured(t *testing.T) {
	o := playBuiltIn(t, "hystrix", "opens").story("").Outcome
	if o.Kind != "failed" || !strings.HasPrefix(o.Title, "The circuit is open") || strings.Contains(o.Title+o.Text, "lost") {
		t.Errorf("hystrix measures no losses: %+v", o)
	}
	p := newPage(t)
	p.play("cluster kafka\ncommand c1 send m1\nrun 1ms\n")
	if o := p.story("").Outcome; o.Title != "No operation has completed" || !strings.Contains(o.Text, "no response yet") {
		t.Errorf("an open operation: %+v", o)
	}
	p.play("cluster kafka broker=1\nload c1 send m% every=1s\nrun 2500ms\ncrash n1\nrun 8s\n")
	if o := p.story("").Outcome; o.Title != "No acknowledged record is lost, but 8 writes are waiting." {
		t.Errorf("an outage: %+v", o)
	}
}

func TestOutcomeOfAViolationAndOfALimit(t *testing.T) {
	p := playBuiltIn(t, "paxos", "forgets-promise")
	s := p.story("")
	if o := s.Outcome; o.Kind != "violated" || !strings.Contains(o.Text, "`forgets-promise`") || o.Why != p.countAt(s.end()) {
		t.Errorf("outcome %+v", o)
	}
	p.play("cluster kafka limit=100\nrun 100s\n")
	if s := p.story(""); s.Outcome.Kind != "limit" || s.end() >= 100e6 {
		t.Errorf("outcome %+v at %d", s.Outcome, s.end())
	}
}

func TestLongHistoryIsSampledAndKeepsItsLosses(t *testing.T) {
	p := newPage(t)
	p.play("cluster kafka acks=1 latency=10ms seed=1\nload c1 send m% every=10ms\nrun 10s\npartition n1 k1 c1 | n2 n3\nrun 50ms\ncrash n1\nheal\nrun 12s\n")
	if first := request[story](p, "story 1 events=50"); !first.More || first.Outcome != nil {
		t.Errorf("a small budget has sufficed: %+v", first.Outcome)
	}
	s, lost := p.story(""), 0
	for _, tick := range s.Ticks {
		if tick.Lost > 0 {
			lost++
		}
	}
	f := p.scoreAt(p.countAt(s.end())).Frame
	if f.Score.Sent < 2000 || len(s.Ticks) < 80 || len(s.Ticks) > 200 || lost < 4 || lost != f.Harm[0].Count || !strings.HasSuffix(f.Harm[0].Items, ", …") {
		t.Errorf("%d ticks, %d lost; frame %+v", len(s.Ticks), lost, f)
	}
}

func TestStoryOfAChallengeEndsAtItsDeadline(t *testing.T) {
	p := newPage(t)
	p.play("cluster kafka seed=1\nrun 1s\n")
	r := request[struct {
		At        int
		Challenge struct{ Until int64 }
	}](p, "challenge 1\ngoal leader n2\nbudget crash=1\nwithin 12s")
	request[run](p, "act 1 %d\ncrash n1", r.At)
	if s := p.story(""); s.end() != r.Challenge.Until || !slices.Contains(s.titles(), "n2 is elected") {
		t.Errorf("end %d, want %d; chapters %q", s.end(), r.Challenge.Until, s.titles())
	}
	if got := p.refusal("incident 1 %d 1000000 1", r.At); !strings.Contains(got, "challenge") {
		t.Errorf("an incident in a challenge: %q", got)
	}
}

func TestAFailedWriteThatTookEffectIsShownOnlyOnceItOccurs(t *testing.T) {
	p := newPage(t)
	p.play(`cluster multi-paxos server=3 latency=10ms timers=false
command n1 campaign
run 100ms
command n1 propose value=a
command n2 campaign
run 1s`)
	if o := p.story("").Outcome; !strings.Contains(o.Text, "1 write failed, but took effect anyway.") {
		t.Errorf("outcome %+v", o)
	}
	if first := p.scoreAt(1).Frame.Harm; len(first) != 3 {
		t.Errorf("at the start: %+v", first)
	}
	if last := p.scoreAt(p.countAt(1_100_000)).Frame.Harm; len(last) != 4 || last[3].Name != "failed-but-applied" || last[3].Count != 1 {
		t.Errorf("at the end: %+v", last)
	}
}

func TestAnEventualPropertyIsNotSaidToHoldBeforeTheClusterIsQuiescent(t *testing.T) {
	const broadcast = "command n1 broadcast\nrun 1s\n"
	for _, c := range []struct {
		lines, kind string
		unchecked   bool
	}{
		{broadcast, "ok", false},
		{broadcast + "command n1 broadcast\nrun 1ms\n", "ok", true},
		{"isolate n3\n" + broadcast, "failed", false},
	} {
		p := newPage(t)
		p.play("cluster broadcast\n" + c.lines)
		if o := p.story("").Outcome; o.Kind != c.kind || strings.Contains(o.Text, "not checked") != c.unchecked || strings.Contains(o.Text, "held") {
			t.Errorf("%q: outcome %+v", c.lines, o)
		}
	}
}
