package roleplay

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

var paths = flag.Int("paths", 40, "paths to play through each variant of a round; one with no more than that is played exhaustively")

func playable() (all []*engine.Protocol) {
	return slices.DeleteFunc(registry.Engines(core.Protocols()), func(p *engine.Protocol) bool { return p.Roleplay == nil })
}

func fullTable(p *engine.Protocol, round, variant int) Deal {
	d := Deal{Round: round, Seed: uint64(variant)}
	for seat := range p.Roleplay.Seats {
		d.Players = append(d.Players, Player{Seat: seat})
	}
	return d
}

func mustPlay(t *testing.T, p *engine.Protocol, d Deal) *Game {
	t.Helper()
	g, err := Play(p, d)
	if err != nil {
		t.Fatalf("%s: %v", spell(d), err)
	}
	return g
}

// spell prints a deal as its round, its seed and its answers.
func spell(d Deal) string {
	text := fmt.Sprint(d.Round, d.Seed)
	for _, a := range d.Answers {
		text += fmt.Sprintf(" %d=%s", a.Q, a.Option)
	}
	return text
}

// finished plays a deal to its end, with the protocol's choices after the deal's own.
func finished(t *testing.T, p *engine.Protocol, d Deal) *Game {
	t.Helper()
	unattended := d
	unattended.Players = nil
	d.Answers = slices.Clone(d.Answers)
	for _, c := range mustPlay(t, p, unattended).run.choices[len(d.Answers):] {
		d.Answers = append(d.Answers, Answer{c.Q, c.Own})
	}
	return mustPlay(t, p, d)
}

// explore visits up to budget different ways through a round, and reports whether those were all. It takes every single deviation from
// the protocol first, and then the others in a seeded order.
func explore(t *testing.T, p *engine.Protocol, start Deal, budget int, allowed func(*engine.Offer) bool, visit func(*Game)) bool {
	random, waiting, singles := rand.New(rand.NewPCG(uint64(start.Round), start.Seed)), [][]Answer{nil}, 0
	for n := 0; len(waiting) > 0; n++ {
		if n > singles {
			if n >= budget {
				return false
			}
			i := random.IntN(len(waiting))
			waiting[0], waiting[i] = waiting[i], waiting[0]
		}
		start.Answers, waiting = waiting[0], waiting[1:]
		g := finished(t, p, start)
		visit(g)
		for _, c := range g.run.choices[len(start.Answers):] {
			for _, o := range c.Offers {
				if o.Option != c.Own && allowed(o) {
					waiting = append(waiting, append(slices.Clone(g.deal.Answers[:c.Q]), Answer{c.Q, o.Option}))
				}
			}
		}
		if n == 0 {
			singles = len(waiting)
		}
	}
	return true
}

// findings are what a protocol's rounds have shown so far.
type findings struct {
	unsafe, blamed map[string]bool // by decision and option
	blamedSeats    map[int]bool
	lucky          bool
}

// TestRounds plays each engine's rounds, and requires that:
//
//   - each question has two to four offers, and the protocol's own choice is among the safe ones;
//   - safe choices never violate an invariant;
//   - each Unsafe option causes a violation in some round, for which a new option may need a new variant;
//   - a round that ends without a violation still has none after its faults are repaired.
//
// To make an engine playable, follow models/saga/roleplay.go, and add an oracle for its verdicts to oracle_test.go. It needs three rounds,
// the last with several variants. Every seat must get a question in each round, and be able to cause a violation in one; for the first
// seat, that is the second round. Some unsafe choice must also turn out harmless.
//
// A new question shifts the later ones in its round. Tests that answer them in order may need another answer: see tables_test.go in
// wasm/bridge, server/rooms and web/tests/browsertest, and roleplay_solo_test.go in the last.
func TestRounds(t *testing.T) {
	for _, p := range playable() {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			f := &findings{unsafe: map[string]bool{}, blamed: map[string]bool{}, blamedSeats: map[int]bool{}}
			if rounds := p.Roleplay.Rounds; len(rounds) != 3 || rounds[2].Variants < 2 {
				t.Fatal("want three rounds, of which the last has several variants")
			}
			for round, r := range p.Roleplay.Rounds {
				for variant := range max(r.Variants, 1) {
					f.exploreVariant(t, p, fullTable(p, round, variant))
				}
			}
			for option := range f.unsafe {
				if !f.blamed[option] {
					t.Errorf("%s is marked unsafe, but causes no violation in any round", option)
				}
			}
			for seat, s := range p.Roleplay.Seats {
				if !f.blamedSeats[seat] {
					t.Errorf("%s can't cause a violation in any round", s.Name)
				}
			}
			if !f.lucky {
				t.Error("no unsafe choice is ever lucky")
			}
		})
	}
}

func (f *findings) exploreVariant(t *testing.T, p *engine.Protocol, deal Deal) {
	honest := finished(t, p, deal)
	for seat, s := range p.Roleplay.Seats {
		if !slices.ContainsFunc(honest.run.choices, func(c *choice) bool { return c.Seat == seat }) {
			t.Errorf("%s: %s is asked nothing", spell(deal), s.Name)
		}
	}
	safe := 0
	allSafe := explore(t, p, deal, 4**paths, func(o *engine.Offer) bool { return o.Did == "" }, func(g *Game) {
		safe++
		if v := g.run.violations(); len(v) > 0 {
			t.Fatalf("%s: safe choices violate %s: %s", spell(g.deal), v[0].Name, v[0].Text)
		}
	})
	played, firstSeatBreaks := 0, false
	all := explore(t, p, deal, *paths, func(*engine.Offer) bool { return true }, func(g *Game) {
		played++
		f.checkQuestions(t, g)
		d := g.Debrief(played % len(p.Roleplay.Seats))
		checkReplay(t, g, d)
		blamed := f.checkBlame(t, g, d)
		firstSeatBreaks = firstSeatBreaks || len(blamed) == 1 && blamed[0].Seat == 0
	})
	if deal.Round == 1 && !firstSeatBreaks {
		t.Errorf("%s: someone who plays alone can't break the guarantee in the second round", spell(deal))
	}
	t.Logf("%s: %d questions; %d safe paths (all: %v), %d of any kind (all: %v)", spell(deal), len(honest.run.choices), safe, allSafe, played, all)
}

func (f *findings) checkQuestions(t *testing.T, g *Game) {
	for _, c := range g.run.choices {
		if own := c.Offered(c.Own); own == nil || own.Did != "" || len(c.Offers) < 2 || len(c.Offers) > 4 {
			t.Fatalf("%s: question %d needs 2 to 4 offers, with the protocol's own among the safe ones", spell(g.deal), c.Q)
		}
		for _, o := range c.Offers {
			if c.Decision.Option(o.Option) == nil || o.Label == "" || o.Detail == "" || o.Did != "" && o.Lesson == "" {
				t.Fatalf("%s: question %d has an undeclared or incomplete offer: %+v", spell(g.deal), c.Q, o)
			}
			if o.Did != "" {
				f.unsafe[c.Decision.Name+" "+o.Option] = true
			}
		}
	}
}

// checkReplay runs the debrief's scenario without this package, and compares its events and its ending with the round's.
func checkReplay(t *testing.T, g *Game, d *Debrief) {
	w := runText(t, g.protocol, d.Scenario)
	if got, want := eventsOf(w), eventsOf(g.run.rec.Head()); !slices.Equal(got, want) {
		t.Fatalf("%s: the scenario has other events than the round (%d, want %d):\n%s", spell(g.deal), len(got), len(want), d.Scenario)
	}
	failedCheck := len(g.run.checker.failed) > 0 // which ends no run; see TestVerdictsAgreeWithTheNodesData
	if e := w.Ending(); (e != nil || failedCheck) != (d.Verdict == Violated) || e != nil && e.Name != d.Violations[0].Name {
		t.Fatalf("%s: the verdict is %s, but the scenario ends with %+v", spell(g.deal), d.Verdict, e)
	}
	if d.Verdict != Violated && len(w.Lapses()) > 0 {
		t.Fatalf("%s: a %s round violates the waived invariant %s", spell(g.deal), d.Verdict, w.Lapses()[0].Name)
	}
	if d.Verdict != Violated {
		checkAftermath(t, g, w)
	}
}

// checkAftermath repairs every fault and runs on, since a round that is called safe or lucky must not have ended just before the damage.
func checkAftermath(t *testing.T, g *Game, w *sim.World) {
	repairs := []sim.Action{sim.Heal{}, sim.Release{}}
	for _, id := range w.Global().IDs {
		repairs = append(repairs, sim.Restart{Node: id}, sim.Resume{Node: id})
	}
	for _, a := range repairs {
		_ = w.Apply(a) // refused where there is nothing to repair
	}
	if w.Run(w.Now() + engine.Time(2*engine.Second)); w.Ending() != nil {
		t.Fatalf("%s: the round ends without a violation, but once its faults are repaired: %s", spell(g.deal), w.Ending().Text)
	}
}

func runText(t *testing.T, p *engine.Protocol, text string) *sim.World {
	t.Helper()
	script, err := scenario.Parse(text, func(string) *engine.Protocol { return p })
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	r, err := script.Start(scenario.Main, nil)
	for err == nil && !r.Done() {
		_, err = r.Step(10_000)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return r.Recording().Head()
}

type stepTaken struct {
	at          engine.Time
	node        int32
	kind        sim.Kind
	input, note string
}

func eventsOf(w *sim.World) (all []stepTaken) {
	trace := w.Trace()
	for id := 1; id <= trace.Len(); id++ {
		e := trace.Event(sim.EventID(id))
		if input := string(trace.Bytes(e.Off, e.Len)); e.Kind != sim.KindAction || !strings.HasPrefix(input, "decide ") {
			all = append(all, stepTaken{e.At, e.Node, e.Kind, input, string(trace.Bytes(e.Notes, uint32(e.NotesLen)))})
		}
	}
	return all
}

// checkBlame compares the debrief's judgement of each choice with what the engine said of it, and returns those that it blames.
func (f *findings) checkBlame(t *testing.T, g *Game, d *Debrief) (blamed []*choice) {
	unsafe := slices.DeleteFunc(slices.Clone(g.run.choices), func(c *choice) bool { return !c.unsafe() })
	var named []*choice
	for _, s := range d.Steps {
		if s.Kind != LuckyStep && s.Kind != BlamedStep {
			continue
		}
		c := g.run.choices[s.q]
		if named = append(named, c); s.Kind == BlamedStep {
			blamed = append(blamed, c)
			f.blamed[c.Decision.Name+" "+c.picked.Option], f.blamedSeats[c.Seat] = true, true
		}
	}
	if !slices.Equal(named, unsafe) {
		t.Fatalf("%s: the debrief names %d choices as blamed or lucky, which are not the %d unsafe ones", spell(g.deal), len(named), len(unsafe))
	}
	if (len(blamed) > 0) != (d.Verdict == Violated) || (len(unsafe) == 0) != (d.Verdict == Safe) {
		t.Fatalf("%s: the verdict is %s, with %d unsafe choices of which %d are blamed", spell(g.deal), d.Verdict, len(unsafe), len(blamed))
	}
	if d.Title == "" || d.Text == "" || d.Verdict != Safe && len(d.Lessons) == 0 {
		t.Fatalf("%s: the debrief is incomplete: %+v", spell(g.deal), d)
	}
	f.lucky = f.lucky || d.Verdict == Lucky
	return blamed
}

// A candidate that hears from a leader of its term gives up, even if that leader was never elected. Its player has to see why.
func TestAHeartbeatIsShownWhereItChangesItsReceiver(t *testing.T) {
	p := registry.Named(core.Protocols(), "raft-small")
	shown, abandoned := 0, 0
	for variant := range p.Roleplay.Rounds[2].Variants {
		explore(t, p, fullTable(p, 2, variant), 0, func(o *engine.Offer) bool { return o.Option == "lead" }, func(g *Game) {
			d := g.Debrief(-1)
			for _, n := range d.Nodes {
				for _, m := range n.Messages {
					if m.Head == "Heartbeat" && (m.Kind != Received || m.Times > 2) {
						t.Errorf("%s: seat %d sees the routine message %+v", spell(g.deal), n.Seat, m)
					} else if m.Head == "Heartbeat" {
						shown++
					}
				}
			}
			if slices.ContainsFunc(d.Steps, func(s Step) bool { return strings.Contains(s.Text, "abandons its election and follows") }) {
				abandoned++
			}
		})
	}
	if shown == 0 || abandoned == 0 {
		t.Errorf("players saw %d heartbeats, and %d debriefs mention an abandoned election", shown, abandoned)
	}
}
