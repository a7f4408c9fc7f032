package guest

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
	"quorumlab/server/servertest/cluster/clustertest"
)

const sample = "cluster mutex nodes=3\nload n1,n2,n3 acquire every=50ms\n"

// serve runs a server of rooms at an address, whose logs are in dir, until the function that it returns ends it.
func serve(t *testing.T, dir, addr string, changes ...func(*rooms.Config)) (url string, end func()) {
	t.Helper()
	log := slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	c := rooms.Config{Journal: journal.Config{Dir: dir, Log: log}, Protocol: all.Protocol, Log: log}
	for _, change := range changes {
		change(&c)
	}
	h := rooms.New(c)
	mux := http.NewServeMux()
	h.Route(mux)
	l, err := net.Listen("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	web := httptest.NewUnstartedServer(mux)
	web.Listener.Close()
	web.Listener = l
	web.Start()
	end = sync.OnceFunc(func() { h.Close(); web.Close() })
	t.Cleanup(end)
	for h.Ready() != nil {
		time.Sleep(time.Millisecond)
	}
	return web.URL, end
}

func enter(t *testing.T, c Config) *Guest {
	t.Helper()
	c.Protocol = all.Protocol
	g := Enter(t.Context(), c)
	t.Cleanup(g.Leave)
	return g
}

func opened(t *testing.T, url string) wire.Pass {
	t.Helper()
	pass, err := Open(t.Context(), url, wire.Opening{Name: "Ana", Scenario: sample, Can: 7})
	if err != nil {
		t.Fatal(err)
	}
	return pass
}

// must types a line, which has to have an effect.
func must(t *testing.T, g *Guest, line string) roomlog.Outcome {
	t.Helper()
	out, err := g.Type(t.Context(), line)
	if err != nil || out.Reason != "" {
		t.Fatalf("%s: %+v, %v", line, out, err)
	}
	return out
}

func TestWhoeverIsShownAMomentHasTheSameHashThere(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass := opened(t, url)
	teacher := enter(t, Config{Servers: []string{url}, Pass: pass})
	must(t, teacher, "speed 4")
	must(t, teacher, "play")
	joined, err := Join(t.Context(), url, strings.ToLower(pass.Code), "Ben")
	if err != nil {
		t.Fatal(err)
	}
	guests := []*Guest{teacher, enter(t, Config{Servers: []string{url}, Pass: joined}), enter(t, Config{Servers: []string{url}, Pass: pass, Screen: true})}
	must(t, guests[1], "crash n2")
	var moments [3]Moment
	for i, g := range guests {
		branch, err := g.Reach(t.Context(), engine.Time(3*engine.Second))
		if err != nil {
			t.Fatal(err)
		}
		if moments[i], err = g.Compute(branch, sim.Position{At: engine.Time(3 * engine.Second), Place: roomlog.All}); err != nil {
			t.Fatal(err)
		}
	}
	if moments[0] != moments[1] || moments[0] != moments[2] || moments[0].Events < 20 {
		t.Errorf("got %+v", moments)
	}
	if _, err := guests[2].Type(t.Context(), "crash n1"); err == nil {
		t.Error("a screen has acted")
	}
}

func TestWhatIsDoneWhileTheServerIsAwayIsDoneOnceWhenItIsBack(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	url, end := serve(t, dir, clustertest.FreeAddress(t))
	g := enter(t, Config{Servers: []string{url}, Pass: opened(t, url)})
	must(t, g, "crash n1")
	end()
	late := make(chan error, 1)
	go func() {
		out, err := g.Type(t.Context(), "crash n2")
		if err == nil && out.Reason != "" {
			err = errors.New(out.Say)
		}
		late <- err
	}()
	serve(t, dir, strings.TrimPrefix(url, "http://"))
	if err := <-late; err != nil {
		t.Fatal(err)
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	var lines []string
	for _, a := range g.room.Acts(0)[1:] {
		lines = append(lines, sim.Line(a.Action))
	}
	if got := strings.Join(lines, ", "); got != "crash n1, crash n2" {
		t.Errorf("the room has %s", got)
	}
}

func TestARefusalSaysWhyAndTheEndOfTheRoomIsTheEndOfTheGuest(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass := opened(t, url)
	var refusal Refusal
	if _, err := Join(t.Context(), url, pass.Code, "ANA"); !errors.As(err, &refusal) || refusal.Code != string(roomlog.Taken) {
		t.Errorf("joining under the teacher's name: %v", err)
	}
	teacher := enter(t, Config{Servers: []string{url}, Pass: pass})
	if out, err := teacher.Type(t.Context(), "crash n9 twice"); err != nil || out.N != 0 || out.Reason != roomlog.Malformed {
		t.Errorf("an action that is none: %+v, %v", out, err)
	}
	must(t, teacher, "end")
	<-teacher.Done()
	var bye Farewell
	if err := teacher.Err(); !errors.As(err, &bye) || bye.Code != wire.Ended {
		t.Errorf("the guest is gone because of %v", err)
	}
}

func TestARunThatIsNotTheOthersIsComputedAnewAndThatIsTold(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass := opened(t, url)
	teacher := enter(t, Config{Servers: []string{url}, Pass: pass})
	told := make(chan string, 10)
	var others []*Guest
	for _, name := range []string{"Ben", "Cleo", "Dan"} {
		pass, err := Join(t.Context(), url, pass.Code, name)
		if err != nil {
			t.Fatal(err)
		}
		c := Config{Servers: []string{url}, Pass: pass}
		if name == "Ben" {
			c.Agree, c.Say = true, func(text string) { told <- text }
		}
		others = append(others, enter(t, c))
	}
	ben, liars := others[0], others[1:]
	crash := must(t, teacher, "crash n2")
	for _, g := range append(others, teacher) {
		if err := g.Arrive(t.Context()); err != nil {
			t.Fatal(err)
		}
	}

	// He said something wrong once, and the others did not.
	at, err := teacher.Last()
	if err != nil {
		t.Fatal(err)
	}
	right := wire.Hash{M: "hash", Ev: int64(at.Events), A: crash.N, X: fmt.Sprintf("%016x", at.Hash)}
	wrong := right
	wrong.X = "00000000deadbeef"
	ben.compared(wrong)
	for _, g := range liars {
		g.compared(right)
	}
	if text := <-told; !strings.Contains(text, "recomputed and now matches") {
		t.Errorf("he was told: %s", text)
	}

	// Now the others do.
	for _, g := range liars {
		g.compared(wrong)
	}
	if text := <-told; !strings.Contains(text, right.X+", but other participants have 00000000deadbeef") {
		t.Errorf("he was told: %s", text)
	}
	seesApart(t, url, pass.Code, 2)
	ben.mu.Lock()
	was := ben.conn
	ben.mu.Unlock()
	was.Close() // who comes back says so again
	if err := ben.Wait(t.Context(), func(*roomlog.Room) bool { return ben.conn != was }); err != nil {
		t.Fatal(err)
	}
	seesApart(t, url, pass.Code, 2)
}

// namedEngines is a build that has no files.
type namedEngines struct{ rooms.Engines }

func (namedEngines) Build() string         { return "ours" }
func (namedEngines) Bridge() int           { return 1 }
func (namedEngines) Pack() ([]byte, error) { return []byte("engines"), nil }

func TestOnlyAGuestOfTheRoomsBuildSendsHashes(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0", func(c *rooms.Config) { c.Engines = namedEngines{} })
	for build, sends := range map[string]bool{"ours": true, "another": false} {
		g := enter(t, Config{Servers: []string{url}, Pass: opened(t, url), Build: build})
		must(t, g, "crash n2")
		if err := g.compare(); err != nil {
			t.Fatal(err)
		}
		if sent := g.hash != (wire.Hash{}); sent != sends {
			t.Errorf("the guest of the build %q has sent a hash: %v", build, sent)
		}
	}
}

// seesApart waits until a new screen is told that somebody has another run than the others.
func seesApart(t *testing.T, url, code string, who int) {
	t.Helper()
	c, _, err := websocket.DefaultDialer.Dial("ws"+strings.TrimPrefix(url, "http")+"/ws", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	_ = c.SetReadDeadline(time.Now().Add(20 * time.Second))
	if err := c.WriteJSON(wire.Hello{M: "hello", V: wire.Version, Code: code}); err != nil {
		t.Fatal(err)
	}
	for {
		var w wire.Who
		if err := c.ReadJSON(&w); err != nil {
			t.Fatalf("participant %d is not said to be apart: %v", who, err)
		}
		if slices.ContainsFunc(w.Here, func(p wire.Presence) bool { return p.P == who && p.Apart }) {
			return
		}
	}
}

func TestGuestsWhoLookAtOtherMomentsCompareTheSameEvent(t *testing.T) {
	for _, x := range []struct{ since, k, want sim.EventID }{{0, 4095, 0}, {0, 4096, 1}, {4096, 9000, 2}, {5 * 4096, 13 * 4096, 8}, {7*4096 + 9, 15*4096 + 9, 8}, {9 * 4096, 3 * 4096, 2}} {
		if got := common(x.since, x.k); got != 4096*x.want {
			t.Errorf("from %d to %d: event %d, expected %d", x.since, x.k, got, 4096*x.want)
		}
	}
}

func TestAnActThatTheRunRefusesIsKnownToHaveDoneNothing(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	g := enter(t, Config{Servers: []string{url}, Pass: opened(t, url)})
	if err := g.Refusal(must(t, g, "crash n2")); err != nil {
		t.Errorf("a node that runs can't be crashed: %v", err)
	}
	if err := g.Refusal(must(t, g, "crash n2")); err == nil {
		t.Error("a node is crashed twice")
	}
}

func TestNothingThatPeopleWriteSteersATerminal(t *testing.T) {
	r := roomlog.New(all.Protocol)
	for _, e := range []roomlog.Entry{
		{Is: "open", Scenario: sample, Can: 7},
		{Is: "join", U: "u", Name: "Ana"},
		{By: 1, K: 1, Is: "ask", Text: "\x1b[2J\u202eoops\nAna crash n1", Options: []string{"\x1b]0;x\a", "b"}},
		{By: 1, K: 2, Is: "act", Do: "crash n1\r\x1b[1A"},
		{By: 9, K: 1, Is: "\u2066\x9b1m"},
	} {
		if line := Line(r, e, r.Apply(e)); engine.Plain(line) != line || strings.ContainsAny(line, "\x1b\n\r\u202e\u2066\x9b") {
			t.Errorf("%q", line)
		}
	}
}
