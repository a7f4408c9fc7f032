package rooms

import (
	"bytes"
	"encoding/json"
	"net/http"
	"slices"
	"sync"
	"testing"
	"time"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

const transfer = "# Alice pays Bob. All goes well.\ncluster twophase nodes=3 seed=7\n"

// goOn lets a room go on.
func (s *site) goOn(pass wire.Pass, scenario string) (wire.Pass, wire.Refusal, int) {
	s.t.Helper()
	return s.post("/rooms", wire.Opening{Scenario: scenario, At: []int64{2000}, In: &pass})
}

// list asks for the rooms of passes.
func (s *site) list(passes ...wire.Pass) []wire.Kept {
	s.t.Helper()
	text, err := json.Marshal(wire.Asking{Passes: passes})
	if err != nil {
		s.t.Fatal(err)
	}
	r, err := http.Post(s.url+"/rooms/kept", "application/json", bytes.NewReader(text))
	if err != nil {
		s.t.Fatal(err)
	}
	defer r.Body.Close()
	var all wire.Rooms
	if err := json.NewDecoder(r.Body).Decode(&all); err != nil || r.StatusCode != 200 {
		s.t.Fatalf("the list was answered with %s (%v)", r.Status, err)
	}
	return all.Rooms
}

// in reads until the client is in a branch.
func (c *client) in(branch int) {
	c.t.Helper()
	for c.room.Branches() <= branch {
		c.next()
	}
}

func TestAClassGoesOnToAnotherScenarioUnderItsCodeAndWhoWasAwayFindsItThere(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	pass := a.opened()
	ben, away := b.joined(pass.Code, "Ben"), a.joined(pass.Code, "Away")
	teacher, student, screen := a.enter(pass), b.enter(ben), b.enterAs(wire.Hello{M: "hello", V: 1, Code: pass.Code})

	if _, no, status := b.goOn(ben, transfer); status != 403 || no.Code != string(roomlog.NoRight) {
		t.Fatalf("a student has led the class on: %d %v", status, no)
	}
	if _, no, status := b.goOn(pass, "cluster nonsense"); status != 409 {
		t.Fatalf("expected what can't be read to be refused, got %d %v", status, no)
	}
	if same, no, status := b.goOn(pass, transfer); status != 200 || same != pass { // at another server than where he is
		t.Fatalf("%d %v: expected the pass that he has, got %v", status, no, same)
	}
	late, sleeper := a.enter(b.joined(pass.Code, "Late")), a.enter(away)
	for _, c := range []*client{teacher, student, screen, late, sleeper} {
		c.in(1)
		if got := c.room.Scenario(c.room.Branch()).Cluster.Protocol.Name; got != "twophase" {
			t.Errorf("participant %d is in %s", c.p, got)
		}
	}
	late.has(len(sleeper.log))
	if p := late.room.Participants(); len(p) != 4 || p[1].Name != "Ben" || p[2].Name != "Away" {
		t.Errorf("expected the same people and a late one, got %+v", p)
	}
}

func TestAClassDoesNotGoOnToARunThatNoPageHasEnginesForInItsRoom(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.Together = all.Together })
	pass := s.opened()
	if _, no, status := s.goOn(pass, "cluster rpc service=1 latency=5ms seed=1\n"); status != 409 || no.Code != "engines" {
		t.Errorf("the room goes on with a protocol of another module: %d %v", status, no)
	}
	if _, no, status := s.goOn(pass, transfer); status != 200 {
		t.Errorf("the room does not go on with one of its module: %d %v", status, no)
	}
}

func TestSixtyPhonesNeedNotJoinAgain(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	var class []*client
	for i := range 60 {
		class = append(class, s.enter(s.joined(pass.Code, "Student "+jsonOf(i))))
		class[i].keepAlive()
	}
	var pressed sync.WaitGroup
	for range 2 { // he has pressed twice
		pressed.Go(func() { s.goOn(pass, transfer) })
	}
	pressed.Wait()
	for _, c := range class {
		c.in(2)
		if stands := c.room.Stands(c.room.Branch()).At; stands != 2000 || c.room.Ended() {
			t.Fatalf("participant %d stands at %v", c.p, stands)
		}
	}
}

func TestAQuestionThatIsOpenWhenTheClassGoesOnIsCountedAsItStands(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	teacher, ben := s.enter(pass), s.enter(s.joined(pass.Code, "Ben"))
	teacher.do(`"is":"ask","text":"Who?","options":["n1","n2"]`)
	for len(ben.room.Questions()) == 0 {
		ben.next()
	}
	ben.say(wire.Vote{M: "vote", Q: 1, X: "n2"})
	ben.hear("ok")
	s.goOn(pass, transfer)
	for teacher.room.Questions() == nil || teacher.room.Questions()[0].Counts == nil {
		teacher.next()
	}
	if q := teacher.room.Questions()[0]; !slices.Equal(q.Counts, []int{0, 1}) {
		t.Errorf("expected one for n2, got %v", q.Counts)
	}
}

func TestOfHisRoomsATeacherIsToldWhoIsThereAndUntilWhenTheyAreKept(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	first, second, other := s.opened(), s.opened(), s.opened()
	s.goOn(first, transfer)
	ben := s.joined(first.Code, "Ben")
	s.enter(first)
	s.until("it is kept that somebody was there", func() bool { return s.list(first)[0].Until > time.Now().Add(time.Hour+time.Minute).Unix() })
	if _, no, status := s.post("/rooms/end", ben); status != 403 {
		t.Errorf("a student has ended the room: %d %v", status, no)
	}
	if _, no, status := s.post("/rooms/end", second); status != 200 {
		t.Errorf("%d %v", status, no)
	}
	s.until("the second has ended", func() bool { return s.list(second)[0].Ended })

	stranger := other
	stranger.Secret = "guessed"
	all := s.list(first, second, ben, stranger)
	for i, want := range []wire.Kept{
		{Room: first.Room, Code: first.Code, Protocol: "Two-phase commit", About: "Alice pays Bob", People: 1, Here: 1, Teaches: true, Name: "Ana"},
		{Room: second.Room, Code: second.Code, Protocol: "Lamport's mutual exclusion", Ended: true, Teaches: true, Name: "Ana"},
		{Room: first.Room, Code: first.Code, Protocol: "Two-phase commit", About: "Alice pays Bob", People: 1, Here: 1, Name: "Ben"},
		{Room: other.Room, Gone: true},
	} {
		got := all[i]
		if week := time.Now().Add(KeepUsual).Unix(); i != 1 && !got.Gone && (got.Until < week-60 || got.Until > week+60) {
			t.Errorf("room %d is kept until %v", i, time.Unix(got.Until, 0))
		}
		if got.Used, got.Until = 0, 0; got != want {
			t.Errorf("room %d: expected %+v, got %+v", i, want, got)
		}
	}

	text, err := json.Marshal(first)
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.Post(s.url+"/rooms/log", "application/json", bytes.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	var l wire.Log
	if err := json.NewDecoder(r.Body).Decode(&l); err != nil || l.N != 1 || len(l.E) != 4 {
		t.Errorf("expected its four entries, got %+v (%v)", l, err)
	}
	if _, no, status := s.post("/rooms/log", stranger); status != 403 || no.Code != "pass" {
		t.Errorf("a stranger has the log: %d %v", status, no)
	}
}

func TestOnceAMoveIsAcknowledgedTheRoomHasAppliedIt(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass := s.opened()
	r, err := s.h.taught(t.Context(), "", pass)
	if err != nil {
		t.Fatal(err)
	}
	const opening = 2 // the entries "open" and "join"
	for moves := 1; moves <= 20; moves++ {
		if _, err := s.h.goesOn(t.Context(), "", wire.Opening{Scenario: transfer, In: &pass}); err != nil {
			t.Fatal(err)
		}
		r.mu.Lock()
		applied := r.fold.Len()
		r.mu.Unlock()
		if applied != opening+moves {
			t.Fatalf("after %d moves, the room has applied %d entries", moves, applied)
		}
	}
}
