package rooms

import (
	"net/http"
	"net/http/httptest"
	"net/netip"
	"slices"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

func TestAClassGetsInAtOnceFromOneAddress(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	var class sync.WaitGroup
	for i := range 60 {
		class.Go(func() { s.joined(pass.Code, "Student "+jsonOf(i)) })
	}
	class.Wait()
	if c := s.enter(pass); c.welcome.N != 62 {
		t.Errorf("%d entries: expected an opening and 61 who joined", c.welcome.N)
	}
}

func TestANameThatCouldDeceiveIsRefused(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	s.joined(pass.Code, "Zo\u00eb")
	for name, why := range map[string]string{
		"Zoe\u0308":               "taken", // the same letter, in two parts
		"":                        "malformed",
		" \t ":                    "malformed",
		"a\u202egnp.exe":          "malformed", // right to left from there on
		"\x1b[31mred":             "malformed",
		"\u3164":                  "malformed", // a letter that looks like nothing
		strings.Repeat("a", 33):   "limit",
		strings.Repeat("a", 9999): "limit",
		"ana":                     "taken", // the teacher
		"A n a":                   "taken",
	} {
		if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: name}); status != 409 || no.Code != why || no.Say == "" {
			t.Errorf("%.40q: %d %+v, expected %s", name, status, no, why)
		}
	}
	// Markup is text like any other: pages write names as text.
	s.joined(pass.Code, "<img onerror=alert(1)>")
}

func TestOfTwoWhoWantOneNameAtOnceOneGetsIt(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	statuses := make(chan int, 8)
	for range cap(statuses) {
		go func() {
			_, _, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: "Ben"})
			statuses <- status
		}()
	}
	in := 0
	for range cap(statuses) {
		if <-statuses == 200 {
			in++
		}
	}
	if in != 1 {
		t.Errorf("%d are called Ben", in)
	}
}

func TestGuestsWhoJoinAtOnceGetDifferentNames(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	join := func(name string) {
		if _, no, status := s.post("/rooms/join", wire.Joining{Code: pass.Code, Name: name, Guest: true}); status != 200 {
			t.Errorf("%q: %d %+v", name, status, no)
		}
	}
	for _, name := range []string{"", "Guest 4", "ana"} { // Ana is the host, and "Guest 4" would be next
		join(name)
	}
	var guests sync.WaitGroup
	for range 4 {
		guests.Go(func() { join("") })
	}
	guests.Wait()
	log, _, _ := post[wire.Log](s, "/rooms/log", pass)
	var names []string
	for _, text := range log.E[1:] {
		if e, _ := roomlog.ParseEntry(text); e.Is == "join" {
			names = append(names, e.Name)
		}
	}
	slices.Sort(names)
	if got, want := strings.Join(names, ", "), "Ana, Guest 2, Guest 4, Guest 5, Guest 6, Guest 7, Guest 8, Guest 9"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestTheTeacherLocksTheDoorAndOpensItWithANewCode(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	join := func(code, name string) int {
		_, _, status := s.post("/rooms/join", wire.Joining{Code: code, Name: name})
		return status
	}
	ben.raw(`{"m":"door"}`)
	if no := ben.hear("no"); no.Code != "no right" {
		t.Errorf("%s", no.text)
	}
	teacher.raw(`{"m":"door"}`)
	if f := teacher.hear("door"); f.Code != "" {
		t.Errorf("%s", f.text)
	}
	if status := join(pass.Code, "Cleo"); status != 404 {
		t.Errorf("through the locked door: %d", status)
	}
	teacher.raw(`{"m":"door","open":true}`)
	code, _ := teacher.hear("door").Code.(string)
	if status := join(code, "Cleo"); code == pass.Code || status != 200 {
		t.Errorf("with the new code %q: %d", code, status)
	}
	if status := join(pass.Code, "Dan"); status != 404 {
		t.Errorf("with the old code: %d", status)
	}
	if again := s.enter(pass); again.welcome.Code != code {
		t.Errorf("whoever comes in is told the code %q, not %q", again.welcome.Code, code)
	}
}

func TestOpeningIsLimitedAndMayNeedAKey(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.OpenKey = "sesame" })
	if _, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample}); status != 403 || no.Code != "key" {
		t.Errorf("without the key: %d %+v", status, no)
	}
	for range 60 {
		if _, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Key: "sesame"}); status != 200 {
			t.Fatalf("with the key: %d %+v", status, no)
		}
	}
	_, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, Key: "sesame"})
	if status != 429 || !strings.Contains(no.Say, "new rooms from your IP address: the limit is 30 per hour") {
		t.Errorf("the 61st: %d %+v", status, no)
	}
}

func TestAnOpeningThatCannotBeIsRefusedWithWhatWasExpected(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for _, c := range []struct {
		o   wire.Opening
		say string
	}{
		{wire.Opening{Name: "Ana", Scenario: "cluster nothing nodes=3\n"}, "nothing"},
		{wire.Opening{Name: "Ana", Scenario: ""}, "line 1"},
		{wire.Opening{Scenario: sample}, "Enter a nickname."},
		{wire.Opening{Name: "Ana", Scenario: sample, Rules: []string{"none"}}, "expected adopt or freeze"},
		{wire.Opening{Name: "Ana", Scenario: sample, At: []int64{-1}}, "at"},
	} {
		if _, no, status := s.post("/rooms", c.o); status != 409 || !strings.Contains(no.Say, c.say) {
			t.Errorf("%+v: %d %+v, expected %q", c.o, status, no, c.say)
		}
	}
}

func TestAPassOpensItsOwnRoomAlone(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	a, b := s.opened(), s.opened()
	for what, h := range map[string]wire.Hello{
		"another room":   {M: "hello", V: 1, Room: b.Room, Who: a.Who, Secret: a.Secret},
		"another person": {M: "hello", V: 1, Room: a.Room, Who: b.Who, Secret: a.Secret},
		"no secret":      {M: "hello", V: 1, Room: a.Room, Who: a.Who},
		"a path":         {M: "hello", V: 1, Room: "*", Who: ">", Secret: a.Secret},
	} {
		t.Run(what, func(t *testing.T) {
			c := s.dial()
			c.say(h)
			c.ends(wire.BadPass)
		})
	}
}

func TestSecretsAreInNoLogLineAndNoFrame(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher := s.enter(pass)
	ben := s.joined(pass.Code, "Ben")
	student, screen := s.enter(ben), s.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code})
	student.raw(`{"m":"move"}`)
	code, _ := student.hear("moved").Code.(string)
	student.raw(`{"m":"here","hand":true}`)
	wrong := s.dial()
	wrong.say(wire.Hello{M: "hello", V: 1, Room: pass.Room, Who: pass.Who, Secret: ben.Secret})
	wrong.ends(wire.BadPass)
	said := s.logged.String()
	for _, c := range []*client{teacher, screen} {
		for heard := ""; !strings.Contains(heard, `"hand":true`); said += heard {
			heard = string(c.next().text)
		}
	}
	for _, secret := range []string{pass.Secret, ben.Secret, code} {
		if strings.Contains(said, secret) {
			t.Errorf("a secret stands in %s", said)
		}
	}
}

func TestPagesOfOtherSitesMayNeitherAskNorConnect(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.URL = "https://quorumlab.example" })
	for origin, status := range map[string]int{"https://evil.example": 403, "null": 403, "https://quorumlab.example": 400, s.url: 400, "": 400} {
		for _, path := range []string{"/rooms", "/ws"} {
			method := map[string]string{"/rooms": "POST", "/ws": "GET"}[path]
			r, err := http.NewRequest(method, s.url+path, strings.NewReader("no JSON"))
			if err != nil {
				t.Fatal(err)
			}
			for name, value := range map[string]string{
				"Origin": origin, "Connection": "Upgrade", "Upgrade": "websocket", "Sec-Websocket-Version": "13", "Sec-Websocket-Key": "short",
			} {
				if value != "" {
					r.Header.Set(name, value)
				}
			}
			answer, err := http.DefaultClient.Do(r)
			if err != nil {
				t.Fatal(err)
			}
			answer.Body.Close()
			if answer.StatusCode != status {
				t.Errorf("%s from %q: %d, expected %d", path, origin, answer.StatusCode, status)
			}
		}
	}
}

func TestAnAddressIsBelievedOfTrustedProxiesAlone(t *testing.T) {
	t.Parallel()
	h := &Rooms{Config: Config{Proxies: []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}}}
	for _, c := range []struct{ from, forwarded, want string }{
		{"1.2.3.4:5", "", "1.2.3.4"},
		{"1.2.3.4:5", "9.9.9.9", "1.2.3.4"},
		{"10.0.0.1:5", "", "10.0.0.1"},
		{"10.0.0.1:5", "6.6.6.6, 9.9.9.9", "9.9.9.9"},
		{"10.0.0.1:5", "6.6.6.6, 9.9.9.9, 10.0.0.2", "9.9.9.9"},
		{"[2001:db8:1:2:3::4]:5", "", "2001:db8:1:2::/64"},
	} {
		r := httptest.NewRequest("GET", "/", nil)
		r.RemoteAddr = c.from
		if c.forwarded != "" {
			r.Header.Set("X-Forwarded-For", c.forwarded)
		}
		if got := h.address(r); got != c.want {
			t.Errorf("%+v: %s", c, got)
		}
	}
}
