package rooms

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

const sample = "cluster mutex nodes=3\n"

// A site is a server of rooms on a real socket, with a real log store.
type site struct {
	t      testing.TB
	h      *Rooms
	url    string
	logged *logBuffer
}

// A logBuffer keeps a log.
type logBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (b *logBuffer) Write(p []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.Write(p)
}

func (b *logBuffer) String() string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.text.String()
}

func open(t testing.TB, change func(*Config)) *site {
	t.Helper()
	logged := new(logBuffer)
	log := slog.New(slog.NewTextHandler(io.MultiWriter(t.Output(), logged), &slog.HandlerOptions{Level: slog.LevelInfo}))
	c := Config{Journal: journal.Config{Dir: t.TempDir(), Log: log}, Protocol: all.Protocol, Engines: stamped("one"), Unpack: Unpacking(unpack), Log: log}
	fresh := c.Journal.Dir
	if change != nil {
		change(&c)
	}
	chooseDatabase(t, &c.Journal, fresh)
	h := New(c)
	mux := http.NewServeMux()
	h.Route(mux)
	h.RouteAssignments(mux, echoLab)
	web := httptest.NewServer(mux)
	t.Cleanup(func() { h.Close(); web.Close() })
	s := &site{t, h, web.URL, logged}
	s.until("the log store is ready", func() bool { return h.Ready() == nil })
	return s
}

func (s *site) until(what string, holds func() bool) {
	s.t.Helper()
	for end := time.Now().Add(time.Minute); !holds(); time.Sleep(2 * time.Millisecond) {
		if time.Now().After(end) {
			s.t.Fatalf("not within a minute: %s", what)
		}
	}
}

// post asks for a pass.
func (s *site) post(path string, body any) (pass wire.Pass, no wire.Refusal, status int) {
	s.t.Helper()
	return post[wire.Pass](s, path, body)
}

func post[T any](s *site, path string, body any) (said T, no wire.Refusal, status int) {
	s.t.Helper()
	text, err := json.Marshal(body)
	if err != nil {
		s.t.Fatal(err)
	}
	r, err := http.Post(s.url+path, "application/json", bytes.NewReader(text))
	if err != nil {
		s.t.Fatal(err)
	}
	defer r.Body.Close()
	answer, err := io.ReadAll(r.Body)
	refused := struct{ Error *wire.Refusal }{&no}
	if err := errors.Join(err, json.Unmarshal(answer, &said), json.Unmarshal(answer, &refused)); err != nil {
		s.t.Fatalf("%s answered %d and no JSON: %v", path, r.StatusCode, err)
	}
	return said, no, r.StatusCode
}

func (s *site) opened() wire.Pass {
	s.t.Helper()
	pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample})
	if status != 200 {
		s.t.Fatalf("opening: %d %v", status, no)
	}
	return pass
}

func (s *site) joined(code, name string) wire.Pass {
	s.t.Helper()
	pass, no, status := s.post("/rooms/join", wire.Joining{Code: code, Name: name})
	if status != 200 {
		s.t.Fatalf("joining: %d %v", status, no)
	}
	return pass
}

// A client is one connection, which keeps what it has reply.
type client struct {
	*websocket.Conn
	t       testing.TB
	k       int64
	p       int
	welcome wire.Welcome
	room    *roomlog.Room
	log     []json.RawMessage
	h       int64
}

// A reply is any frame of the server.
type reply struct {
	M    string            `json:"m"`
	N    int               `json:"n"`
	K    int64             `json:"k"`
	H    int64             `json:"h"`
	Q    int               `json:"q"`
	E    []json.RawMessage `json:"e"`
	Code any               `json:"code"`
	Say  string            `json:"say"`
	text []byte
}

func (s *site) dial() *client {
	s.t.Helper()
	d := websocket.Dialer{Subprotocols: []string{wire.Subprotocol}, EnableCompression: true}
	c, _, err := d.Dial("ws"+strings.TrimPrefix(s.url, "http")+"/ws", nil)
	if err != nil {
		s.t.Fatal(err)
	}
	late := time.AfterFunc(2*time.Minute, func() { c.Close() }) // while a room plays there is always something to read
	s.t.Cleanup(func() { late.Stop(); c.Close() })
	return &client{Conn: c, t: s.t, room: roomlog.New(all.Protocol)}
}

// enter says hello with a pass, and has been welcomed.
func (s *site) enter(pass wire.Pass) *client { s.t.Helper(); return s.enterAs(hello(pass)) }

func (s *site) enterAs(h wire.Hello) *client {
	s.t.Helper()
	c := s.dial()
	c.say(h)
	f := c.frame("welcome")
	if err := json.Unmarshal(f.text, &c.welcome); err != nil {
		s.t.Fatal(err)
	}
	c.k, c.p = c.welcome.K, c.welcome.P
	return c
}

// keepAlive sends pongs until the connection closes. Unlike a browser, a client answers pings only while the test reads from it.
func (c *client) keepAlive() {
	if c.WriteControl(websocket.PongMessage, nil, time.Time{}) == nil {
		time.AfterFunc(pingTime, c.keepAlive)
	}
}

func hello(pass wire.Pass) wire.Hello {
	return wire.Hello{M: "hello", V: 1, Room: pass.Room, Who: pass.Who, Secret: pass.Secret}
}

func (c *client) say(what any) {
	c.t.Helper()
	if err := c.WriteJSON(what); err != nil {
		c.t.Fatal(err)
	}
}

// do sends an entry, written as JSON without m and k, and returns its counter.
func (c *client) do(entry string) int64 {
	c.t.Helper()
	c.k++
	text := `{"m":"do","k":` + jsonOf(c.k) + `,` + entry + `}`
	if err := c.WriteMessage(websocket.TextMessage, []byte(text)); err != nil {
		c.t.Fatal(err)
	}
	return c.k
}

func (c *client) raw(text string) {
	c.t.Helper()
	if err := c.WriteMessage(websocket.TextMessage, []byte(text)); err != nil {
		c.t.Fatal(err)
	}
}

// hearOwn reads until the client's last entry is in the log.
func (c *client) hearOwn() {
	c.t.Helper()
	for len(c.room.Participants()) < c.p || c.room.Participants()[c.p-1].K < c.k { // who has just come may get the log without their own name first
		c.next()
	}
}

func mustRead(t testing.TB, text []byte, into any) {
	t.Helper()
	if err := json.Unmarshal(text, into); err != nil {
		t.Fatal(err)
	}
}

func jsonOf(v any) string {
	b, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(b)
}

// frame is the next frame of that name. The client keeps nothing of it.
func (c *client) frame(m string) reply {
	c.t.Helper()
	_ = c.SetReadDeadline(time.Now().Add(30 * time.Second))
	_, text, err := c.ReadMessage()
	if err != nil {
		c.t.Fatalf("reading: %v", err)
	}
	f := reply{text: text}
	if err := json.Unmarshal(text, &f); err != nil {
		c.t.Fatalf("%s: %v", text, err)
	}
	if m != "" && f.M != m {
		return c.frame(m)
	}
	return f
}

// next is the next frame. The client keeps what belongs to the log.
func (c *client) next() reply {
	c.t.Helper()
	f := c.frame("")
	if f.M == "log" {
		if f.N != len(c.log)+1 {
			c.t.Fatalf("a log frame begins at %d: expected %d", f.N, len(c.log)+1)
		}
		for _, text := range f.E {
			e, err := roomlog.ParseEntry(text)
			if err != nil {
				c.t.Fatal(err)
			}
			c.room.Apply(e)
			c.log = append(c.log, text)
		}
	}
	c.h = max(c.h, f.H)
	return f
}

// hear is the next frame of that name.
func (c *client) hear(m string) reply {
	c.t.Helper()
	for {
		if f := c.next(); f.M == m {
			return f
		}
	}
}

// has waits until the client has n entries.
func (c *client) has(n int) {
	c.t.Helper()
	for len(c.log) < n {
		c.next()
	}
}

// ends reads until the server says good-bye, and fails unless it does so with that code, and closes with it.
func (c *client) ends(code int) wire.Bye {
	c.t.Helper()
	var bye wire.Bye
	for {
		_ = c.SetReadDeadline(time.Now().Add(60 * time.Second))
		_, text, err := c.ReadMessage()
		if err != nil {
			if bye.Code != code || !websocket.IsCloseError(err, code) {
				c.t.Fatalf("got %+v and %v: expected %d", bye, err, code)
			}
			return bye
		}
		if strings.Contains(string(text), `"m":"bye"`) {
			if err := json.Unmarshal(text, &bye); err != nil {
				c.t.Fatal(err)
			}
		}
	}
}

// same fails unless both have the same log.
func same(t testing.TB, a, b *client) {
	t.Helper()
	if !slices.EqualFunc(a.log, b.log, func(a, b json.RawMessage) bool { return string(a) == string(b) }) {
		t.Errorf("two clients have different logs, of %d and %d entries", len(a.log), len(b.log))
	}
}

func TestWhatOneDoesAllGetInOneOrderWithItsAuthor(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	student := s.enter(s.joined(strings.ToLower(pass.Code[:3])+" "+pass.Code[3:], "Ben"))
	teacher.do(`"is":"act","do":"crash n1","by":2,"t":5`)
	teacher.has(4)
	student.has(4)
	same(t, teacher, student)
	if acts := student.room.Acts(0); len(acts) != 1 || acts[0].By != 1 {
		t.Errorf("acts: %+v", acts)
	}
}

func TestWhatTheLogWouldFindVoidIsRefused(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.enter(pass)
	student := s.enter(s.joined(pass.Code, "Ben"))
	k := student.do(`"is":"act","do":"crash n1"`)
	if no := student.hear("no"); no.K != k || no.Code != "no right" {
		t.Errorf("got %s", no.text)
	}
}

func TestWhileARoomPlaysItsHorizonGoesOn(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	teacher := s.enter(s.opened())
	teacher.do(`"is":"play"`)
	teacher.has(3)
	began := teacher.h
	for range 5 {
		was := teacher.h
		if teacher.hear("tick"); teacher.h <= was {
			t.Errorf("the horizon stood at %d", was)
		}
	}
	if gone := teacher.h - began; gone < 400_000 || gone > 3_000_000 {
		t.Errorf("5 ticks took %d µs: expected about 500,000", gone)
	}
}
