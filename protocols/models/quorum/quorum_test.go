package quorum

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/kit/register"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
	"quorumlab/protocols/sim"
)

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Params(defaults(),
		params(func(p *Params) { p.Repair = after }),
		params(func(p *Params) { p.Repair = before }),
		params(func(p *Params) { p.Numbers, p.Asks = oneWriter, enough }),
		params(func(p *Params) { p.Numbers, p.R, p.W = byClock, 1, 1 }),
		params(func(p *Params) { p.N, p.Standins = 2, true })), enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster quorum seed=1\nload c1 put value=v% every=250ms\nload c2 get every=250ms\nrun 1s",
		Within:   2 * defaults().Patience, // both phases of a put
		Window:   5 * engine.Second,
	}))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

// In each run, 3 clients repeatedly put and get over links with long-tail latency.
func TestOnlyAReadThatWritesBackMakesTheRegisterLinearizable(t *testing.T) {
	broken := map[string]int{}
	for _, repair := range []string{none, after, before} {
		for seed := range uint64(200) {
			w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'n': 3, 'c': 3}, Check: true, NoTrace: true,
				Params:   params(func(p *Params) { p.Repair, p.Patience = repair, 0 }),
				Settings: sim.Settings{Latency: engine.LongTail(5*engine.Millisecond, 200*engine.Millisecond)}})
			if err != nil {
				t.Fatal(err)
			}
			scenariotest.Do(t, w, "load c1,c2,c3 put value=% think=exp(30ms) count=15", "load c1,c2,c3 get think=exp(2ms) count=40")
			w.Run(engine.Time(engine.Minute))
			if e := w.Ending(); e != nil {
				t.Fatalf("%s, seed %d: %s", repair, seed, e.Text)
			}
			if f, ops := w.Judged(); len(ops) != 55 || f.Unjudged() != "" {
				t.Fatalf("%s, seed %d: %d operations, %s", repair, seed, len(ops), f.Unjudged())
			} else if f.Verdict != "linearizable" {
				broken[repair]++
			}
		}
	}
	if broken[before] > 0 || broken[none] == 0 || broken[after] == 0 {
		t.Errorf("non-linearizable runs by read repair mode: %v", broken)
	}
}

// Without a model, the search checks only that the register is regular.
func TestEachBugLetsAReadMissAnAcknowledgedWrite(t *testing.T) {
	p := Protocol
	p.Model = nil
	c1, c2 := engine.ID('c', 1), engine.ID('c', 2)
	for name, change := range map[string]func(*Params){
		"none":               func(*Params) {},
		"counts-old-answers": func(p *Params) { p.CountsOldAnswers = true },
		"forgets":            func(p *Params) { p.Forgets = true },
	} {
		s, err := search.New(&p, search.Options{Params: params(func(p *Params) {
			p.Numbers = oneWriter
			change(p)
		}), Commands: []engine.Asked{{To: c1, Event: register.Put{Value: "A"}}, {To: c2, Event: register.Get{}}, {To: c2, Event: register.Get{}}}})
		if err != nil {
			t.Fatal(err)
		}
		s.Run(t.Context())
		r := s.Result()
		if name == "none" && (r.Violation != nil || !r.Exhausted) || name != "none" && (r.Violation == nil || r.Violation.Name != "regular") {
			t.Errorf("%s: found %+v, exhausted: %v", name, r.Violation, r.Exhausted)
		}
	}
}

// Quorum sizes change while clients read. Only reads and writes whose quorums overlap are checked.
func TestChangingQuorumSizesMidRunCausesNoFalseViolation(t *testing.T) {
	for seed := range uint64(30) {
		w, err := sim.New(&Protocol, sim.Options{Seed: seed, Counts: map[byte]int{'n': 5, 'c': 3}, Check: true, NoTrace: true})
		if err != nil {
			t.Fatal(err)
		}
		scenariotest.Do(t, w, "load c1,c2 put value=% every=15ms", "load c3 get every=10ms")
		for _, line := range []string{"set r=1", "set w=1", "set r=2", "set n=5", "set w=2", "set r=3", "set w=3", "set n=3", "set standins=true", "set standins=false"} {
			w.Run(w.Now() + engine.Time(200*engine.Millisecond))
			if e := w.Ending(); e != nil {
				t.Fatalf("seed %d, before %s: %s", seed, line, e.Text)
			}
			scenariotest.Do(t, w, line)
		}
		w.Run(w.Now() + engine.Time(200*engine.Millisecond))
		if e := w.Ending(); e != nil {
			t.Fatalf("seed %d: %s", seed, e.Text)
		}
	}
}

func TestARestartedClientDoesNotReuseVersionNumbers(t *testing.T) {
	for _, numbers := range []string{asked, oneWriter} {
		w, err := sim.New(&Protocol, sim.Options{Seed: 1, Check: true, Params: params(func(p *Params) { p.Numbers = numbers })})
		if err != nil {
			t.Fatal(err)
		}
		for _, value := range []string{"A", "B", "C"} {
			// Each write reaches one replica, then its writer crashes.
			scenariotest.Do(t, w, "hold from=c1 to=n2 kind=Write", "hold from=c1 to=n3 kind=Write", "command c1 put value="+value)
			w.Run(w.Now() + engine.Time(40*engine.Millisecond))
			scenariotest.Do(t, w, "crash c1", "restart c1", "drop held", "release")
			w.Run(w.Now() + engine.Time(100*engine.Millisecond))
		}
		scenariotest.Do(t, w, "command c1 put value=D", "command c2 get")
		w.Run(w.Now() + engine.Time(engine.Second))
		if e := w.Ending(); e != nil {
			t.Fatalf("%s: %s", numbers, e.Text)
		}
		if c, _ := engine.Find[*client](w.Global(), engine.ID('c', 1)); c.restarts != 3 {
			t.Errorf("%s: c1 has restarted %d times, want 3", numbers, c.restarts)
		}
	}
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}
