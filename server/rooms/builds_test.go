package rooms

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"

	"quorumlab/protocols/play/roomlog"
)

// A stamped is what engines are to a server, told apart by a stamp.
type stamped string

func (e stamped) Build() string         { return "build-" + string(e) }
func (e stamped) Bridge() int           { return 7 }
func (e stamped) Pack() ([]byte, error) { return []byte(e), nil }

func (e stamped) Serve(w http.ResponseWriter, _ *http.Request, path string) bool {
	if path == "core-A.wasm" {
		_, _ = io.WriteString(w, "core "+string(e))
	}
	return path == "core-A.wasm"
}

func (e stamped) ServeNamed(w http.ResponseWriter, _ *http.Request, name string) bool {
	if name == "worker.js" {
		_, _ = io.WriteString(w, "worker "+string(e))
	}
	return name == "worker.js"
}

func unpack(packed []byte, build string) (stamped, error) {
	if e := stamped(packed); e.Build() == build {
		return e, nil
	}
	return "", errors.New("these are others")
}

// get asks for something of a build.
func (s *site) get(path string) (status int, body string) {
	s.t.Helper()
	r, err := http.Get(s.url + "/builds/" + path)
	if err != nil {
		s.t.Fatal(err)
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if err != nil {
		s.t.Fatal(err)
	}
	return r.StatusCode, string(text)
}

func (s *site) keeps(build string) bool {
	s.t.Helper()
	all, err := s.h.journal.Builds(s.t.Context())
	if err != nil {
		s.t.Fatal(err)
	}
	_, ok := all[build]
	return ok
}

func TestOnlyARoomWithTodaysEnginesTakesASelfContainedChallenge(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	with := func(e stamped) *site {
		return open(t, func(c *Config) { c.Journal.Dir, c.Engines = dir, e })
	}
	challenge := func(scenario, rule string) string {
		return fmt.Sprintf(`"is":"challenge","at":[0],"scenario":%q,"rules":["goal crashed n1",%q]`, scenario, rule)
	}
	first := with("old")
	pass, host, guest := first.playing(transfer)
	host.refuses(challenge(transfer, "within soon"), roomlog.Malformed, "within")
	host.refuses(challenge(kafka, "within 1s"), roomlog.Malformed, "but the room shows")
	guest.refuses(challenge(transfer, "within 1s"), roomlog.NoRight, "")
	host.must(challenge(transfer, "within 1s"))
	first.h.Close()

	again := with("new").enter(pass)
	again.refuses(challenge(transfer, "within 1s"), roomlog.Stale, "Create a new room")
}

func TestARoomHasTheEnginesWithWhichItWasOpenedAfterAnUpgrade(t *testing.T) {
	t.Parallel()
	dir, old, new := t.TempDir(), stamped("old"), stamped("new")
	with := func(e stamped) *site {
		return open(t, func(c *Config) { c.Journal.Dir, c.Engines = dir, e })
	}
	first := with(old)
	pass := first.opened()
	first.h.Close()

	s := with(new)
	c := s.enter(pass)
	if c.welcome.Build != old.Build() {
		t.Errorf("the room has the build %s: expected %s", c.welcome.Build, old.Build())
	}
	for path, want := range map[string]string{
		old.Build():                  `200 {"bridge":7}` + "\n",
		old.Build() + "/core-A.wasm": "200 core old",
		old.Build() + "/worker.js":   "200 worker old",
		new.Build() + "/worker.js":   "200 worker new",
		old.Build() + "/site.css":    "404 file not found in this build\n",
		"build-other":                "404 engine build not found\n",
		"build-other/worker.js":      "404 engine build not found\n",
	} {
		if status, body := s.get(path); fmt.Sprint(status, " ", body) != want {
			t.Errorf("%s is answered with %d %q: expected %q", path, status, body, want)
		}
	}

	// Its week over, nobody needs them any more.
	s.until("it is kept that somebody was there", func() bool {
		_, err := s.h.journal.Rooms().Get(t.Context(), pass.Room, seenName)
		return err == nil
	})
	c.Close()
	s.sweepAt(time.Now().Add(KeepUsual-time.Hour), 0)
	if !s.keeps(old.Build()) {
		t.Error("engines are gone that a room needs")
	}
	s.sweepAt(time.Now().Add(KeepUsual+time.Hour), 0)
	if !s.keeps(old.Build()) {
		t.Error("engines are gone that a hidden room needs")
	}
	s.sweepAt(time.Now().Add(KeepUsual+time.Hour), 7*day)
	if s.keeps(old.Build()) || !s.keeps(new.Build()) {
		t.Errorf("the old engines are kept: %v, the server's own: %v", s.keeps(old.Build()), s.keeps(new.Build()))
	}
}

func TestUnusedEnginesAreDroppedAtOnceOnlyOnRequest(t *testing.T) {
	t.Parallel()
	for _, drop := range []bool{false, true} {
		dir, used, unused, own := t.TempDir(), stamped("used"), stamped("unused"), stamped("own")
		var s *site
		for _, e := range []stamped{used, unused, own} {
			if s != nil {
				s.h.Close()
			}
			s = open(t, func(c *Config) { c.Journal.Dir, c.Engines, c.DropUnusedBuilds = dir, e, drop })
			if e == used {
				s.opened()
			}
		}
		s.sweepAt(time.Now(), 0)
		if !s.keeps(used.Build()) || !s.keeps(own.Build()) || s.keeps(unused.Build()) == drop {
			t.Errorf("DropUnusedBuilds=%v keeps a room's engines: %v, its own: %v, unused ones: %v",
				drop, s.keeps(used.Build()), s.keeps(own.Build()), s.keeps(unused.Build()))
		}
	}
}

func TestServersOfTwoVersionsServeARoomWithTheEnginesThatItHas(t *testing.T) {
	t.Parallel()
	old, new := stamped("old"), stamped("new")
	a, b := pairOf(t, old, new)
	pass := a.opened()
	if c := b.enter(pass); c.welcome.Build != old.Build() {
		t.Errorf("at the newer server the room has the build %s", c.welcome.Build)
	}
	if status, body := b.get(old.Build() + "/worker.js"); status != 200 || body != "worker old" {
		t.Errorf("the newer server answers with %d %q", status, body)
	}
	if _, no, status := b.goOn(pass, transfer); status != 409 || no.Code != "stale" {
		t.Errorf("the room went on with what its engines may not have: %d %+v", status, no)
	}
	if _, no, status := a.goOn(pass, transfer); status != 200 {
		t.Errorf("at its own server the room does not go on: %d %+v", status, no)
	}
}

func TestEnginesThatAreNotThoseOfTheirBuildAreNotServed(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	if err := s.h.journal.KeepBuild(t.Context(), "build-other", []byte("false")); err != nil {
		t.Fatal(err)
	}
	if status, body := s.get("build-other/worker.js"); status != 503 {
		t.Errorf("answered with %d %q", status, body)
	}
}
