package rooms

import (
	"bytes"
	"compress/flate"
	"encoding/binary"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/server/rooms/wire"
)

func TestClosingTellsEverybodyToComeBackAndLeavesNoGoroutineBehind(t *testing.T) {
	before := runtime.NumGoroutine()
	t.Run("a server", func(t *testing.T) {
		s := open(t, nil)
		pass := s.opened()
		teacher, ben, silent := s.enter(pass), s.enter(s.joined(pass.Code, "Ben")), s.dial()
		teacher.do(`"is":"play"`)
		ben.has(4)
		closed := make(chan bool)
		go func() { s.h.Close(); close(closed) }()
		for _, c := range []*client{teacher, ben, silent} {
			if bye := c.ends(wire.Leaving); bye.After <= 0 {
				t.Errorf("got %+v", bye)
			}
		}
		<-closed
		if _, _, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample}); status != 503 {
			t.Errorf("a closed server answers %d", status)
		}
	})
	for end := time.Now().Add(time.Minute); runtime.NumGoroutine() > before+2; runtime.Gosched() { // 2: the client's idle connection
		if time.Now().After(end) {
			stacks := make([]byte, 1<<20)
			t.Fatalf("%d goroutines, %d before:\n%s", runtime.NumGoroutine(), before, stacks[:runtime.Stack(stacks, true)])
		}
	}
}

func TestWithoutALogStoreRequestsAreAnsweredWithWhy(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	taken := open(t, func(c *Config) { c.Journal.Dir = dir })
	c := taken.h.Config
	h := New(c)
	defer h.Close()
	taken.until("it says why", func() bool { return strings.Contains(fmt.Sprint(h.Ready()), "another process") })
	taken.h.Close()
	taken.until("it takes over", func() bool { return h.Ready() == nil })
}

func TestASlowReaderIsDroppedAndNobodyWaits(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	fast := s.enter(pass)
	ben := s.enter(s.joined(pass.Code, "Ben")) // who reads nothing more
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	text := noise(64 << 10)
	r.mu.Lock()
	slow, backlog := r.socketOf(ben.p), 0
	r.mu.Unlock()
	for range 400 {
		r.mu.Lock()
		r.all(newFrame(map[string]string{"m": "x", "text": text}))
		r.mu.Unlock()
		fast.frame("x")
		backlog = max(backlog, int(slow.waiting.Load()))
	}
	if backlog < 4 { // a room that waited for the slow reader would never get ahead of it
		t.Errorf("the fast reader was at most %d frames ahead of the slow one", backlog)
	}
	s.until("the slow one is gone", func() bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		return len(r.sockets) == 1
	})
}

func TestASlowClientHasItsTimeWhetherItPingsOrNot(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	ben := s.enter(s.joined(pass.Code, "Ben"))
	ben.frame("tick") // the end of the greeting, which would look like a backlog while it is queued
	r, err := s.h.room(t.Context(), pass.Room)
	if err != nil {
		t.Fatal(err)
	}
	r.mu.Lock()
	there := r.socketOf(ben.p)
	r.mu.Unlock()
	large, sent := newFrame(map[string]string{"m": "x", "text": noise(64 << 10)}), 0
	for stuck := 0; stuck < 30; time.Sleep(5 * time.Millisecond) { // until his system takes no more
		if stuck++; there.waiting.Load() == 0 {
			there.send(large)
			sent, stuck = sent+1, 0
		}
	}
	until := there.wire.until.Load()
	for _, text := range []string{"first", "last"} {
		if err := ben.WriteControl(websocket.PingMessage, []byte(text), time.Now().Add(time.Second)); err != nil {
			t.Fatal(err)
		}
	}
	s.until("his pings are heard", func() bool {
		ping := there.pinged.Load()
		return ping != nil && *ping == "last"
	})
	if now := there.wire.until.Load(); now < until {
		t.Errorf("a ping took %v of his time", time.Duration(until-now))
	}
	answered := false
	ben.SetPongHandler(func(text string) error { answered = text == "last"; return nil })
	for range sent {
		ben.frame("x")
	}
	there.say(wire.Tick{M: "tick"})
	if ben.frame("tick"); !answered {
		t.Error("his ping was not answered")
	}
}

// noise is text that can't be packed well.
func noise(n int) string {
	var b strings.Builder
	for x := uint64(1); b.Len() < n; x = x*6364136223846793005 + 1442695040888963407 {
		fmt.Fprintf(&b, "%x", x)
	}
	return b.String()
}

func TestWhoSaysNothingIsNotWaitedFor(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	var silent []*client
	for range 300 {
		silent = append(silent, s.dial())
	}
	c := s.enter(pass) // meanwhile
	c.do(`"is":"play"`)
	c.hearOwn()
	for _, c := range silent {
		if bye := c.ends(wire.TooSlow); bye.After < 0 {
			t.Fatalf("a late hello closes the connection without allowing a retry: %+v", bye)
		}
	}
	s.until("only one is left", func() bool {
		s.h.mu.Lock()
		defer s.h.mu.Unlock()
		return len(s.h.sockets) == 1
	})
}

func TestAFrameThatIsNoneClosesItsConnectionAlone(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	for i, text := range []string{
		"", "hello", "[]", `{"m":"do"`, `{"m":1}`, `{"m":"vote","q":"one"}`, `{"m":"here","at":[1e999]}`, `{"m":NaN}`,
		strings.Repeat(`{"m":`, 10_000), `{"m":"` + strings.Repeat("x", wire.BranchMax) + `"}`,
	} {
		t.Run(fmt.Sprintf("%.20q", text), func(t *testing.T) {
			c := s.enter(s.joined(pass.Code, fmt.Sprint("Eve ", i)))
			c.raw(text)
			c.ends(wire.Malformed)
		})
	}
	binary := s.enter(s.joined(pass.Code, "Bo"))
	if err := binary.WriteMessage(websocket.BinaryMessage, []byte(`{"m":"move"}`)); err != nil {
		t.Fatal(err)
	}
	binary.ends(wire.Malformed)
	teacher.do(`"is":"play"`)
	teacher.hearOwn()
}

func TestWhoAsksWhetherTheServerIsThereIsAnsweredWhileNothingHappens(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	for _, hello := range []wire.Hello{hello(pass), {M: "hello", V: 1, Code: pass.Code}} { // a screen too
		c := s.enterAs(hello)
		c.raw(`{"m":"echo"}`)
		c.frame("echo")
	}
}

func TestAFrameThatCannotBeDoneIsRefusedAndItsConnectionStays(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	for _, f := range []struct{ text, code string }{
		{`{"m":"dance"}`, "unknown"},
		{`{}`, "unknown"},
		{`{"m":"do","k":1,"is":"dance"}`, "malformed"},
		{`{"m":"do","k":2,"k":3,"is":"play"}`, "malformed"},
		{`{"m":"do","k":4,"is":"act","do":"` + "\xff" + `"}`, "malformed"},
		{`{"m":"do","k":5,"is":"act","x":` + strings.Repeat("[", 9000) + strings.Repeat("]", 9000) + `}`, "malformed"},
		{`{"m":"do","k":6,"is":"act","do":"` + strings.Repeat("x", wire.FrameMax) + `"}`, "limit"},
		{`{"m":"try","c":1,"text":"` + strings.Repeat("x", wire.FrameMax) + `"}`, "limit"},
		{`{"m":"hash","x":"<b>"}`, "malformed"},
	} {
		c.raw(f.text)
		if no := c.hear("no"); no.Code != f.code || no.Say == "" {
			t.Errorf("%.60s: %s, expected %s", f.text, no.text, f.code)
		}
	}
}

func TestMembersThatNobodyKnowsArePassedOver(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	c := s.dial()
	c.raw(`{"m":"hello","v":1,"code":"` + pass.Code + `","build":"of-another-time","x":{"y":[null]}}`)
	if f := c.frame(""); f.M != "welcome" {
		t.Errorf("%s", f.text)
	}
}

func TestABranchMayBringManyActsAlong(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	acts := make([]string, 500)
	for i := range acts {
		acts[i] = fmt.Sprintf("at %dms command n%d acquire", i+1, i%3+1) + strings.Repeat(" ", 80)
	}
	c.do(`"is":"branch","from":0,"at":[0],"acts":` + jsonOf(acts))
	c.hearOwn()
	if c.room.Branches() != 2 {
		t.Error("there is no new branch")
	}
}

// A bomb is small on the wire and large in memory. This test runs alone, since it looks at what is allocated.
func TestADeflateBombIsReadNoFurtherThanAFrameMayBe(t *testing.T) {
	s := open(t, nil)
	c := s.enter(s.opened())
	var packed bytes.Buffer
	z, err := flate.NewWriter(&packed, 1)
	if err != nil {
		t.Fatal(err)
	}
	for range 64 {
		_, _ = z.Write(bytes.Repeat([]byte(" "), 1<<20))
	}
	_ = z.Flush()
	payload := packed.Bytes()[:packed.Len()-4]
	payload = payload[:min(len(payload), wire.BranchMax)]
	head := []byte{0xc1, 0x80 | 127, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0} // the last fragment, packed, text; masked with 0
	binary.BigEndian.PutUint64(head[2:], uint64(len(payload)))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	if _, err := c.NetConn().Write(append(head, payload...)); err != nil {
		t.Fatal(err)
	}
	c.ends(wire.Malformed)
	runtime.ReadMemStats(&after)
	if took := after.TotalAlloc - before.TotalAlloc; took > 4<<20 {
		t.Errorf("%d packed bytes took %d of memory", len(payload), took)
	}
}

func TestWhoSaysTooMuchAtOnceIsSentAway(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	c := s.enter(s.opened())
	for c.WriteMessage(websocket.TextMessage, []byte(`{"m":"here"}`)) == nil { // until nobody listens
	}
	c.ends(wire.TooMuch)
}

func TestAFirstFrameThatIsNotAHelloEndsTheConnectionForGood(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for _, text := range []string{`{"m":"echo"}`, `{"m":"hello","v":2}`, "hello"} {
		c := s.dial()
		c.raw(text)
		if bye := c.ends(wire.Malformed); bye.After >= 0 {
			t.Errorf("%s: %+v", text, bye)
		}
	}
}

// Close waits for the goroutines that use the journal, so a connection that arrives during that wait must not add to them.
func TestAConnectionThatArrivesWhileTheServerClosesIsTurnedAway(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	s.h.Close()
	s.dial().ends(wire.Leaving)
	s.h.mu.Lock()
	defer s.h.mu.Unlock()
	if len(s.h.sockets) > 0 {
		t.Error("the closed server serves the connection")
	}
}
