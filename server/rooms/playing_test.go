package rooms

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/server/rooms/wire"
)

const (
	kafka  = "cluster kafka latency=10ms seed=1\n"
	saga   = "cluster saga seed=7\n"
	orders = "system\npart log kafka broker=3\nvisitors people\n  on order\n    call log send $id\n"
)

// playing opens a version 5 room as Invite does, and returns its host and a guest.
func (s *site) playing(text string) (pass wire.Pass, host, guest *client) {
	s.t.Helper()
	pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: text, V: roomlog.PlayingVersion, Can: 7, Page: "/play/mutex"})
	if status != 200 {
		s.t.Fatalf("opening: %d %v", status, no)
	}
	other := s.joined(pass.Code, "Ben")
	return pass, s.enter(pass), s.enter(other)
}

// verdicts reads until each of the client's entries from counter k on is refused or in the log, and returns the refusals by counter.
func (c *client) verdicts(k int64) map[int64]reply {
	c.t.Helper()
	refusals := map[int64]reply{}
	note := func() reply {
		f := c.next()
		if f.M == "no" {
			refusals[f.K] = f
		}
		return f
	}
	for ; k <= c.k; k++ {
		for refusals[k].M == "" && !c.logged(k) {
			note()
		}
	}
	for c.raw(`{"m":"echo"}`); note().M != "echo"; { // a refusal of an entry in the log is sent before this
	}
	return refusals
}

// logged reports whether the client has seen its entry k in the log.
func (c *client) logged(k int64) bool {
	for _, text := range c.log {
		if e, _ := roomlog.ParseEntry(text); e.By == c.p && e.K == k {
			return true
		}
	}
	return false
}

// must sends an entry that has to take effect.
func (c *client) must(entry string) {
	c.t.Helper()
	if no := c.verdicts(c.do(entry))[c.k]; no.M != "" {
		c.t.Fatalf("%.80s: %s", entry, no.text)
	}
}

// ran computes the branch that a room shows through its first second, and returns its hash.
func ran(t testing.TB, r *roomlog.Room) (*roomlog.Run, uint64) {
	t.Helper()
	run, err := r.Run(r.Branch())
	if err != nil {
		t.Fatal(err)
	}
	return run, hashAt(t, run, sim.Position{At: engine.Time(engine.Second), Place: roomlog.All})
}

// hashAt computes a run up to a position, and returns its hash there.
func hashAt(t testing.TB, run *roomlog.Run, at sim.Position) uint64 {
	t.Helper()
	for run.Step(at) {
	}
	_, hash, err := run.HashAt(run.Recording().CountTo(at))
	if err != nil {
		t.Fatal(err)
	}
	return hash
}

// did fails unless the run of the branch shown has accepted this many acts, and refused none.
func (c *client) did(acts int) {
	c.t.Helper()
	run, _ := ran(c.t, c.room)
	if deeds := run.Deeds(); len(deeds) != acts || slices.ContainsFunc(deeds, func(d roomlog.Deed) bool { return d.Err != nil }) {
		c.t.Errorf("want %d acts done, got %+v", acts, deeds)
	}
}

func revise(branch int, text string) string {
	return fmt.Sprintf(`"is":"revise","b":%d,"hold":true,"scenario":%s`, branch, jsonOf(text))
}

func TestOnlyAVersion5RoomGoesOnToAnyProtocol(t *testing.T) {
	t.Parallel()
	s := open(t, func(c *Config) { c.Together = all.Together })
	pass, _, guest := s.playing(transfer)
	for i, text := range []string{kafka, saga} {
		if same, no, status := s.goOn(pass, text); status != 200 || same != pass {
			t.Fatalf("%q: %d %v", text, status, no)
		}
		guest.in(i + 1)
		guest.must(fmt.Sprintf(`"is":"act","b":%d,"do":"crash n1"`, i+1))
		guest.did(1)
		p := guest.room.Scenario(i + 1).Cluster.Protocol
		if origin, _ := guest.room.Origin(i + 1); !strings.Contains(text, p.Name) || origin.Title != p.Title {
			t.Errorf("%q: the room shows %s as %q", text, p.Name, origin.Title)
		}
	}
	late := s.enter(s.joined(pass.Code, "Late"))
	late.has(late.welcome.N)
	_, want := ran(t, guest.room)
	if _, got := ran(t, late.room); got != want {
		t.Errorf("a late guest has the hash %x, want %x", got, want)
	}

	old, _, _ := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: transfer})
	if _, no, status := s.goOn(old, kafka); status != 409 || no.Code != "engines" {
		t.Errorf("a version 4 room goes on to another module: %d %v", status, no)
	}
}

func TestARoomHasVersion4UnlessItAsksFor5(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for asked, want := range map[int]int{0: 4, 4: 4, 5: 5, -1: 0, 1: 0, 3: 0, 6: 0} {
		pass, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: sample, V: asked})
		if want == 0 {
			if status != 400 || no.Say != `Field "v" must be 4 or 5.` {
				t.Errorf("version %d: %d %v", asked, status, no)
			}
			continue
		}
		c := s.enter(pass)
		if c.has(2); c.room.Version() != want {
			t.Errorf("asked for version %d, got %d", asked, c.room.Version())
		}
	}
}

func TestWhatIsMalformedIsRefusedWithItsCauseAndNeverLogged(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for text, cause := range map[string]string{"cluster nonsense": "nonsense", sample + "run 1s\nbranch other at=5ms\n": "branches"} {
		pass, _, _ := s.playing(sample)
		for _, in := range []*wire.Pass{nil, &pass} {
			if _, no, _ := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: text, V: roomlog.PlayingVersion, In: in}); no.Code != "malformed" || !strings.Contains(no.Say, cause) {
				t.Errorf("%q: %+v", text, no)
			}
		}
	}
	for entry, cause := range map[string]string{
		`"is":"scenario","scenario":"cluster nonsense"`:       "nonsense",
		revise(0, sample+"explode n1\n"):                      "explode",
		`"is":"act","do":"command n1 dance"`:                  "dance",
		`"is":"incident","at":[0],"do":"flood"`:               "flood",
		`"is":"challenge","at":[0],"goal":"happiness"`:        "happiness",
		`"is":"branch","at":[0],"acts":["at 1ms explode n1"]`: "explode",
	} {
		_, host, _ := s.playing(sample)
		alone := host.do(entry)
		host.do(`"is":"speed","num":1,"den":2`)
		pipelined := host.do(entry)
		host.do(`"is":"pause"`)
		refusals := host.verdicts(alone)
		for _, k := range []int64{alone, pipelined} {
			if no := refusals[k]; no.Code != "malformed" || !strings.Contains(no.Say, cause) || host.logged(k) {
				t.Errorf("%s as entry %d: %s, logged: %v", entry, k, no.text, host.logged(k))
			}
		}
	}
}

func TestAnActionPipelinedBehindANewScenarioIsCheckedAgainstIt(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	for _, is := range []string{"revise", "scenario"} {
		_, host, _ := s.playing(sample)
		first := host.do(fmt.Sprintf(`"is":%q,"build":%q,"scenario":%s`, is, host.welcome.Build, jsonOf(orders)))
		old := host.do(`"is":"act","b":1,"do":"command n1 acquire"`)
		host.do(`"is":"act","b":1,"do":"crash log.n1"`)
		if refusals := host.verdicts(first); len(refusals) != 1 || refusals[old].Code != "malformed" || host.logged(old) {
			t.Fatalf("%s: want only the old protocol's action refused, got %d refusals and %s", is, len(refusals), refusals[old].text)
		}
		host.did(1)
	}
}

func TestOfTwoSimultaneousRevisionsOneCountsAndTheOtherAuthorIsTold(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, host, guest := s.playing(sample)
	both := []*client{host, guest}
	for i, c := range both {
		c.do(revise(0, fmt.Sprintf("cluster mutex nodes=%d\n", 4+i)))
	}
	var winners []int
	for i, c := range both {
		if no, lost := c.verdicts(c.k)[c.k]; !lost {
			winners = append(winners, i)
		} else if no.Code != "stale" || no.Say != "Someone else changed the scenario first." {
			t.Errorf("the loser is told %s", no.text)
		}
	}
	if len(winners) != 1 {
		t.Fatalf("the winners are %v", winners)
	}
	for _, c := range both {
		c.must(`"is":"pause"`)
		if text := c.room.Scenario(c.room.Branch()).String(); c.room.Branches() != 2 || !strings.Contains(text, fmt.Sprint("nodes=", 4+winners[0])) {
			t.Errorf("participant %d has %d branches, and sees %q", c.p, c.room.Branches(), text)
		}
	}
	if to, _, _ := post[wire.Leads](s, "/rooms/code", wire.Joining{Code: pass.Code}); to.Page != "/play/mutex" {
		t.Errorf("after a revision, the code leads to the page %q", to.Page)
	}
}

// sized returns a scenario of exactly this many bytes that repeats a line.
func sized(size int, line string) string {
	text := sample + strings.Repeat(line, (size-len(sample))/len(line))
	return text + strings.Repeat("\n", size-len(text))
}

func TestAScenarioMayHave64kBBeforeEscaping(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	const line = `# <a> is "b", and C:\u000a is no escape` + "\n# short\n"
	fits := sized(wire.ScenarioMax, line)
	pass, host, guest := s.playing(fits)
	if _, no, status := s.goOn(pass, fits); status != 200 {
		t.Fatalf("going on: %d %v", status, no)
	}
	guest.in(1)
	guest.must(revise(1, fits))
	host.in(2)
	if origin, _ := host.room.Origin(2); !strings.Contains(string(host.log[origin.Text-1]), `"is":"revise"`) {
		t.Fatalf("entry %d is not the revision", origin.Text)
	} else if e, _ := roomlog.ParseEntry(host.log[origin.Text-1]); e.Scenario != fits {
		t.Error("the scenario changed on its way through the log")
	}
	for what, text := range map[string]string{
		"a byte more": fits + "\n", "the largest that a page runs": sized(256<<10, "# a comment that is long enough\n"),
		"twice as long once escaped": sized(wire.ScenarioMax, "# "+strings.Repeat(`"`, 70)+"\n"),
	} {
		if no := guest.verdicts(guest.do(revise(2, text)))[guest.k]; no.Code != "limit" || no.Say != tooLarge.Say {
			t.Errorf("a revision, %s: %s", what, no.text)
		}
		for _, in := range []*wire.Pass{nil, &pass} {
			if _, no, status := s.post("/rooms", wire.Opening{Name: "Ana", Scenario: text, In: in}); status != 400 || no.Say != tooLarge.Say {
				t.Errorf("a request, %s: %d %v", what, status, no)
			}
		}
	}
	guest.must(`"is":"pause"`)
}

func TestAnEqualGuestCannotTeach(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	pass, host, guest := s.playing(sample)
	host.must(`"is":"challenge","at":[0],"goal":"inside n1"`)
	host.say(wire.Try{M: "try", C: 1, Text: "the host's secret", Acts: 1})
	host.hear("ok")
	host.hear("tries")
	for _, entry := range []string{
		`"is":"grant","to":[2],"can":15`, `"is":"grant","to":[1],"can":0`, `"is":"end"`, `"is":"ask","text":"Who?","options":["a","b"]`,
		`"is":"scenario","scenario":` + jsonOf(saga), `"is":"challenge","at":[0],"goal":"inside n1"`, `"is":"own","node":"n1","p":2`,
	} {
		guest.do(entry)
	}
	guest.say(wire.Open{M: "open", C: 1, P: 1})
	guest.say(wire.Door{M: "door"})
	guest.say(wire.Move{M: "move", P: 1})
	for refused := int64(0); refused < guest.k+3; {
		switch f := guest.next(); {
		case f.M == "no" && f.Code == "no right":
			refused++
		case f.M != "log" && f.M != "who" && f.M != "tick":
			t.Fatalf("the guest is sent %s", f.text)
		}
	}
	other := s.joined(pass.Code, "Cy")
	if _, no, status := s.post("/rooms/end", other); status != 403 {
		t.Errorf("a guest ends the room: %d %v", status, no)
	}
	if _, no, status := s.goOn(other, saga); status != 403 {
		t.Errorf("a guest switches the room: %d %v", status, no)
	}
	guest.must(`"is":"incident","at":[0],"do":"kill-a-process"`)
}

func TestAVersion5RoomKnowsASystemsMachinesByName(t *testing.T) {
	t.Parallel()
	s := open(t, nil)
	_, host, guest := s.playing(orders)
	host.must(`"is":"grant","to":[2],"can":1`)
	host.must(`"is":"own","node":"log.n1","p":2`)
	guest.must(`"is":"act","do":"manual log.n1 on"`)
	if no := guest.verdicts(guest.do(`"is":"act","do":"manual log.n2 on","node":"log.n1"`))[guest.k]; no.Code != "no right" {
		t.Errorf("an owner takes another machine: %s", no.text)
	}
	if owned := guest.room.Owned(); len(owned) != 1 || guest.room.System().Display(owned[0].String()) != "log.n1" {
		t.Errorf("the owned nodes are %v", owned)
	}
	host.must(`"is":"own","node":"log.n1"`) // which gives it back to the run
	host.did(2)
}
