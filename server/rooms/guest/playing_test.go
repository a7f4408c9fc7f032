package guest

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/rooms/wire"
)

func ms(n int) *sim.Position {
	return &sim.Position{At: engine.Time(n) * engine.Time(engine.Millisecond), Place: roomlog.All}
}

// browsed opens a version 5 room as a browser does, and has its host send entries that only a page can. It returns the host and the lines
// printed for the log.
func browsed(t *testing.T, url string, entries ...roomlog.Entry) (host *Guest, printed func() string) {
	t.Helper()
	pass, err := Open(t.Context(), url, wire.Opening{Name: "Ana", Scenario: sample, Can: 7, V: roomlog.PlayingVersion, Auto: true, Page: "/play/mutex"})
	if err != nil {
		t.Fatal(err)
	}
	var lines strings.Builder
	host = enter(t, Config{Servers: []string{url}, Pass: pass, Entry: func(r *roomlog.Room, e roomlog.Entry, out roomlog.Outcome) {
		lines.WriteString(Line(r, e, out) + "\n")
	}})
	for _, e := range entries {
		if out, err := host.Do(t.Context(), e); err != nil || out.Reason != "" {
			t.Fatalf("%s: %+v, %v", e.Is, out, err)
		}
	}
	return host, func() string {
		host.mu.Lock()
		defer host.mu.Unlock()
		return lines.String()
	}
}

func joinAs(t *testing.T, url string, host *Guest, name string) *Guest {
	t.Helper()
	pass, err := Join(t.Context(), url, host.Pass.Code, name)
	if err != nil {
		t.Fatal(err)
	}
	return enter(t, Config{Servers: []string{url}, Pass: pass})
}

func TestEveryTypedCommandWorksInARoomThatABrowserHasRevised(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	host, printed := browsed(t, url,
		roomlog.Entry{Is: "revise", Hold: true, Scenario: "cluster mutex nodes=4\nrun until=inside\ncrash n4\n"},
		roomlog.Entry{Is: "script", B: 1, Do: roomlog.SkipGoal},
		roomlog.Entry{Is: "incident", B: 1, At: ms(0), Do: "all-request-at-once"},
		roomlog.Entry{Is: "pace", B: 1, Upto: 99, At: ms(0), Spans: []int{1000, 100}},
		roomlog.Entry{Is: "pause"})
	ben := joinAs(t, url, host, "Ben")
	crash := must(t, ben, "crash n3") // before he has read the log
	if err := ben.Refusal(crash); err != nil || crash.Branch != 1 {
		t.Errorf("the action is in branch %d: %v", crash.Branch, err)
	}
	for _, line := range []string{"speed 1/50", "play", "pause", "only me", "everyone", "code for Ben", "new code", "close door"} {
		if err := host.Refusal(must(t, host, line)); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	last := must(t, host, "pause")
	if err := ben.Wait(t.Context(), func(r *roomlog.Room) bool { return r.Len() >= last.N }); err != nil {
		t.Fatal(err)
	}
	want, err := host.Last()
	if got, _ := ben.Last(); err != nil || got != want || want.Events == 0 {
		t.Errorf("the guest has %+v, and the host %+v (%v)", got, want, err)
	}
	must(t, host, "send out Ben")
	must(t, host, "let in Ben")
	if out, _ := host.Type(t.Context(), "end"); out.Reason != "" {
		t.Errorf("end: %+v", out)
	}
	<-host.Done()
	for _, line := range []string{"open mutex nodes=3 auto drive", "revise mutex nodes=4", "script skip", "incident all-request-at-once at 0ms", "Ben +crash n3", "end"} {
		if !regexp.MustCompile(" +" + line + "\n").MatchString(printed()) {
			t.Errorf("no line %q in\n%s", line, printed())
		}
	}
}

func TestAnActionTypedBeforeALaterOneBranchesOrFollowsIt(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	host, _ := browsed(t, url, roomlog.Entry{Is: "seek", At: ms(90)}, roomlog.Entry{Is: "act", Do: "crash n1"}, roomlog.Entry{Is: "seek", At: ms(20)})
	must(t, host, "everyone") // may act, but not drive
	ben := joinAs(t, url, host, "Ben")
	if out := must(t, ben, "crash n1"); out.Branch != 0 || ben.Refusal(out) == nil {
		t.Errorf("want the second crash of n1 rejected at 90ms, got %+v", out)
	}
	if err := host.Wait(t.Context(), func(r *roomlog.Room) bool { return len(r.Acts(0)) == 2 }); err != nil {
		t.Fatal(err)
	}
	if out := must(t, host, "crash n1"); out.Branch != 1 || out.At.At != ms(20).At || host.Refusal(out) != nil {
		t.Errorf("want n1 crashed in a new branch at 20ms, got %+v", out)
	}
}
