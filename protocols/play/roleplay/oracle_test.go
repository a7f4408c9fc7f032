package roleplay

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// An oracle returns the guarantees that a round broke. It uses none of the protocol's invariants or checks: it reads only the data that
// the players see, by step and then by seat.
type oracle func(history [][]engine.Sheet) (broken map[string]bool)

var oracles = map[string]oracle{"twophase": commitOracle, "raft-small": raftOracle, "paxos": paxosOracle, "saga": sagaOracle}

func chipsOf(s engine.Sheet, name string) (chips []*engine.Chip) {
	for _, l := range s.Lines {
		for _, c := range l.Chips {
			if l.Name == name && c.Mark != engine.Missing {
				chips = append(chips, c)
			}
		}
	}
	return chips
}

func commitOracle(history [][]engine.Sheet) map[string]bool {
	logged := map[string]bool{}
	for _, sheet := range slices.Concat(history...) {
		for _, c := range chipsOf(sheet, "log") {
			logged[c.Text] = true
		}
	}
	unprepared, applied := false, false
	for _, sheet := range history[len(history)-1] {
		logged[sheet.Status] = true // the coordinator logs no abort
		unprepared = unprepared || sheet.Status == "not prepared"
		applied = applied || sheet.Status == "committed" && sheet.Brief != "coordinator"
	}
	first := logged["t1 committed"] && (logged["t1 aborted"] || logged["aborted"])
	second := logged["t2 committed"] && logged["t2 aborted"]
	return map[string]bool{"atomicity": first || second, "partial transfer": applied && unprepared}
}

func raftOracle(history [][]engine.Sheet) map[string]bool {
	broken, facts := map[string]bool{}, map[string]string{}
	constant := func(guarantee string, subject, value any) {
		k, v := fmt.Sprint(guarantee, subject), fmt.Sprint(value)
		if was, known := facts[k]; known && was != v {
			broken[guarantee] = true
		}
		facts[k] = v
	}
	type commit struct {
		seat, term int
		log        string
	}
	commits := map[commit]bool{}
	for _, sheets := range history {
		for seat, sheet := range sheets {
			term, log, leads := 0, "", strings.HasPrefix(sheet.Status, "leads")
			_, _ = fmt.Sscan(chipsOf(sheet, "term")[0].Text, &term)
			if leads {
				constant("one leader", term, seat)
			}
			for i, c := range chipsOf(sheet, "log") {
				_, value, _ := strings.Cut(c.Text, ": ")
				log += value + " " + c.Note + ";"
				constant("log matching", value+c.Note, log)
				constant("log matching", fmt.Sprint(i, c.Note), log)
				if c.Mark == engine.Committed {
					constant("same commits", i, log)
					commits[commit{seat, term, log}] = true
				}
			}
			for c := range commits {
				if needs := c.seat == seat || leads && term >= c.term; needs && !strings.HasPrefix(log, c.log) {
					broken["lost commit of "+c.log] = true
				}
			}
		}
	}
	return broken
}

func paxosOracle(history [][]engine.Sheet) map[string]bool {
	firstAcceptor, chosen := map[string]int{}, map[string]bool{}
	for _, sheets := range history {
		for seat, sheet := range sheets {
			for _, c := range chipsOf(sheet, "accepted") { // "pizza in ballot 1"
				if first, known := firstAcceptor[c.Text]; !known {
					firstAcceptor[c.Text] = seat
				} else if first != seat {
					chosen[strings.Fields(c.Text)[0]] = true
				}
			}
		}
	}
	return map[string]bool{"agreement": len(chosen) > 1}
}

func sagaOracle(history [][]engine.Sheet) map[string]bool {
	const orderService = 1
	broken, states := map[string]bool{}, map[string]string{}
	effects := map[string]int{"charged": 1, "reserved": 1, "shipped": 1, "refunded": -1, "released": -1, "stopped": -1}
	for _, sheets := range history {
		latest, state, _ := strings.Cut(sheets[orderService].Status, " ")
		states[latest] = state
		for order, state := range states {
			for seat, sheet := range sheets {
				count := map[int]int{}
				for _, c := range chipsOf(sheet, "order "+order) {
					count[effects[strings.Fields(c.Text)[0]]]++
				}
				if count[1] > 1 || count[-1] > 1 {
					broken["once"] = true
				}
				want, over := map[string]int{"completed": 1, "canceled": 0}[state]
				if over && seat != orderService && count[1]-count[-1] != want {
					broken["all or nothing"] = true
				}
			}
		}
	}
	return broken
}

// brokenIn replays a game as an ordinary scenario, and returns what its protocol's oracle finds.
func brokenIn(t *testing.T, g *Game) map[string]bool {
	t.Helper()
	script, err := scenario.Parse(g.scenario(), func(string) *engine.Protocol { return g.protocol })
	if err != nil {
		t.Fatal(err)
	}
	var history [][]engine.Sheet
	r, err := script.Start(scenario.Main, nil)
	for err == nil && !r.Done() {
		_, err = r.Step(1)
		w, sheets := r.Recording().Head(), make([]engine.Sheet, len(g.seats()))
		for i, seat := range g.seats() {
			g.protocol.Roleplay.Knows(w.LastEngine(slices.Index(w.Global().IDs, seat.Node)), &sheets[i])
		}
		history = append(history, sheets)
	}
	if err != nil {
		t.Fatal(err)
	}
	broken := oracles[g.protocol.Name](history)
	maps.DeleteFunc(broken, func(_ string, is bool) bool { return !is })
	return broken
}

// playedBy plays a game's round again, with the offer that pick returns for each question.
func playedBy(t *testing.T, g *Game, pick func(*choice) *engine.Offer) *Game {
	t.Helper()
	again := *g
	again.deal.Answers = nil
	r, err := perform(g.script, func(c *choice) bool {
		c.answer, c.picked = c.Q, pick(c)
		again.deal.Answers = append(again.deal.Answers, Answer{c.Q, c.picked.Option})
		return false
	})
	if err != nil {
		t.Fatalf("%s: %v", spell(again.deal), err)
	}
	again.run = r
	return &again
}

func checkVerdict(t *testing.T, g *Game) Verdict {
	d, broken := g.Debrief(-1), brokenIn(t, g)
	if (d.Verdict == Violated) != (len(broken) > 0) {
		t.Errorf("%s: the verdict is %s %v, but the oracle finds %v", spell(g.deal), d.Verdict, d.Violations, broken)
	}
	safe := g.safeOptions()
	for _, s := range d.Steps {
		if s.Kind != LuckyStep || d.Verdict != Violated {
			continue
		}
		lucky := g.run.choices[s.q]
		alone := playedBy(t, g, func(c *choice) *engine.Offer {
			if o := c.Offered(lucky.picked.Option); o != nil && c.key == lucky.key {
				return o
			}
			if o := c.Offered(safe[c.key]); o != nil && o.Did == "" {
				return o
			}
			return c.Offered(c.Own)
		})
		for guarantee := range brokenIn(t, alone) {
			if broken[guarantee] {
				t.Errorf("%s: choice %d is called lucky, but breaks %q by itself", spell(g.deal), s.q, guarantee)
			}
		}
	}
	return d.Verdict
}

func TestVerdictsAgreeWithTheNodesData(t *testing.T) {
	for _, p := range playable() {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			if oracles[p.Name] == nil {
				t.Fatal("add an oracle for this protocol")
			}
			verdicts, random := map[Verdict]int{}, rand.New(rand.NewPCG(1, 2))
			visit := func(g *Game) { verdicts[checkVerdict(t, g)]++ }
			atRandom := func(c *choice) *engine.Offer {
				if random.IntN(3) == 0 {
					return c.Offered(c.Own)
				}
				return c.Offers[random.IntN(len(c.Offers))]
			}
			for round, r := range p.Roleplay.Rounds {
				for variant := range max(r.Variants, 1) {
					deal := fullTable(p, round, variant)
					explore(t, p, deal, *paths/2, func(*engine.Offer) bool { return true }, visit)
					start := mustPlay(t, p, deal)
					for range *paths / 2 {
						visit(playedBy(t, start, atRandom))
					}
				}
			}
			if t.Log(verdicts); len(verdicts) != 3 {
				t.Error("want rounds with each verdict")
			}
		})
	}
}
