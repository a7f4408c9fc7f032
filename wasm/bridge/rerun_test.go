package bridge_test

import (
	"strings"
	"testing"
)

func TestVaryKeepsActionsAtTheirTimes(t *testing.T) {
	p := playBuiltIn(t, "kafka", "acks-1")
	v := p.vary("ACKS=-1\nnodes=5")
	if !strings.HasPrefix(v.Text, "cluster kafka acks=all latency=10ms seed=1 nodes=5\n") || !strings.Contains(v.Text, "\nat 25ms") || strings.Contains(v.Text, "expect") {
		t.Errorf("text:\n%s", v.Text)
	}
	if len(v.Dropped) != 1 || !strings.Contains(v.Dropped[0].Why, "n4 and n5 are on neither side") || !strings.Contains(v.Text, v.Dropped[0].Line+"\n") {
		t.Errorf("dropped %+v of\n%s", v.Dropped, v.Text)
	}
	p.play(v.Text)
	if s := p.story(""); s.Chapters[1].T != 25_000 || s.Chapters[1].Icon != "crash" {
		t.Errorf("chapters %+v", s.Chapters)
	}
	if got := p.vary("broker=4").Text; !strings.HasPrefix(got, "cluster kafka acks=all latency=10ms seed=1 broker=4\n") {
		t.Errorf("a role does not replace nodes:\n%s", got)
	}
}

func TestVaryWithoutChangesIsTheSameRun(t *testing.T) {
	p := kafkaSandbox(t, "")
	p.press(isolateLeader, warmup)
	want := p.press(killLeader, 7_000_000)
	if got := p.vary(""); got.Text != want || got.Dropped != nil {
		t.Errorf("got %+v, want\n%s", got, want)
	}
}

func TestVaryResolvesIncidentsAgain(t *testing.T) {
	p := kafkaSandbox(t, "")
	before := p.press(killLeader, warmup)
	want := kafkaSandbox(t, "partitions=1").press(killLeader, warmup)
	_, victim, _ := strings.Cut(want, " crash ")
	if got := p.vary("partitions=1").Text; !strings.HasSuffix(got, " crash "+victim) || strings.HasSuffix(before, " crash "+victim) {
		t.Errorf("from\n%sgot\n%swant\n%s", before, got, want)
	}
}

func TestVaryReportsDroppedLinesAndInvalidSettings(t *testing.T) {
	p := newPage(t)
	p.play("cluster kafka broker=5\nat 1s crash n5\nat 2s crash n1\nrun 1s\n")
	v := p.vary("broker=3")
	if len(v.Dropped) != 1 || v.Dropped[0].Line != "at 1000ms crash n5" || !strings.Contains(v.Dropped[0].Why, "n5") || !strings.Contains(v.Text, "crash n1") {
		t.Errorf("got %+v", v)
	}
	for settings, want := range map[string]string{"acks=2": "acks", "ack=1": `"acks"`, "broker=99": "not 99", "all": "name=value", "limit=9000000": "maximum"} {
		if got := p.refusal("vary 1\n%s", settings); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", settings, got, want)
		}
	}
}

func TestFixPreventsTheHarm(t *testing.T) {
	for name, want := range map[string]fix{
		"kafka/acks-1":          {"acks=all", "acks=all"},
		"kafka/unclean":         {"unclean=false", "unclean.leader.election.enable=false"},
		"paxos/forgets-promise": {"forgets-promise=false", "without the bug"},
		"security/replay":       {"nonce=true", "nonce=true"},
		"kafka/acks-all":        {},
	} {
		protocol, scenario, _ := strings.Cut(name, "/")
		p := playBuiltIn(t, protocol, scenario)
		if got := p.fix(); got != want {
			t.Errorf("%s: got %+v, want %+v", name, got, want)
			continue
		}
		p.play(p.vary(want.Settings).Text)
		s, kind := p.story(""), "ok"
		if name == "kafka/unclean" { // nothing is lost, because the partition stays offline
			kind = "failed"
		}
		if s.Outcome.Kind != kind || p.scoreAt(p.countAt(s.end())).Frame.Score.Acknowledged == 0 {
			t.Errorf("%s with the fix: %+v", name, s.Outcome)
		}
	}
}

func TestNoFixIsOfferedIfNoneWorks(t *testing.T) {
	p := newPage(t)
	p.play("cluster kafka acks=1 broker=1 seed=1\ncommand c1 send m1\nrun 1s\nlose n1\nrestart n1\nrun 20s\n")
	if o, got := p.story("").Outcome, p.fix(); o.Kind == "ok" || got != (fix{}) {
		t.Errorf("no setting saves the only disk, but got %+v for %+v", got, o)
	}
}
