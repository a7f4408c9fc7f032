package saga

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// decided runs a round with further settings and with decide lines, until it ends or an invariant is violated.
func decided(t *testing.T, round, settings string, decisions ...string) *sim.Recording {
	t.Helper()
	cluster, lines, _ := strings.Cut(round, "\n")
	text := cluster + " " + settings + "\n"
	for _, d := range decisions {
		text += "decide " + d + "\n"
	}
	script, err := scenario.Parse(text+lines, func(string) *engine.Protocol { return &Protocol })
	if err != nil {
		t.Fatal(err)
	}
	live, err := script.Play()
	if err != nil {
		t.Fatal(err)
	}
	rec := live.Runner().Recording()
	for live.Playing() && rec.Head().Ending() == nil {
		live.Step(sim.Position{At: engine.Time(engine.Minute)})
	}
	return rec
}

func narration(w *sim.World) string {
	var all []byte
	for id := sim.EventID(1); id <= w.Count(); id++ {
		e := w.Trace().Event(id)
		all = append(all, w.Trace().Bytes(e.Notes, uint32(e.NotesLen))...)
	}
	return string(all)
}

func TestDecisionsAreCarriedOutAndDescribed(t *testing.T) {
	calm, full, lost, late := twoOrders("", "", ""), twoOrders("places=1", "", ""), lostReplies(0), overtaken(Paying, "")
	for _, c := range []struct {
		round, decision, violated string
		till                      int64
		says, never               string // in the narration, the answer or the Order service's card
	}{
		{calm, "n4 step decline", "", 40, "rejected: service declined", "truck is full"},
		{lost, "n2 duplicate do", "once", 120, "treats the repeated request for o2 as a new one", "cannot tell"},
		{lost, "n2 duplicate decline", "ends", 80, "not undone", "credit is used up"},
		{surprises()[2], "n2 duplicate decline", "", 80, "o2 completed, although Payment overrode", "rejected"},
		{late, "n2 late do", "ends", 80, "accepts a late request", "rejects a late"},
		{late, "n2 early skip", "ends", 80, "keeps no record", "It records"},
		{late, "n2 early undo", "ends", 0, "refunds $40", "It records"},
		{full, "n3 compensation skip", "ends", 40, "step still in effect", "holds no chair"},
		{lost, "n1 timeout compensate", "", 40, "o2 was canceled after the Order service overrode", "5 attempts"},
		{lost, "n1 timeout abandon", "ends", 80, "assumes that the payment for o2 failed", "refunds"},
		{lost, "n1 timeout continue", "", 80, "o2 as completed, although not every service has replied Done", "o2 as completed: it is paid"},
		{full, "n1 rejection cancel", "ends", 80, "compensates nothing", "compensates the earlier steps"},
		{full, "n1 rejection continue", "ends", 80, "but n1 carries on", "refund due"},
	} {
		rec := decided(t, c.round, "", c.decision+" about=o2")
		w, a, violated := rec.Head(), stagetest.Answer(rec), ""
		if e := w.Ending(); e != nil {
			violated = e.Name
		}
		if till := booksOf(a.Running, Paying).Till; violated != c.violated || till != c.till {
			t.Errorf("%s: violates %q with $%d collected, want %q with $%d", c.decision, violated, till, c.violated, c.till)
		}
		scene := engine.DrawScene(&Protocol, &a.Snapshot)
		text := narration(w) + a.Title + a.Detail + stagetest.Print(stagetest.Card(t, scene, "n1")) + stagetest.Print(stagetest.Card(t, scene, "c1"))
		for _, why := range a.Why {
			text += why.Text
		}
		if !strings.Contains(text, c.says) || strings.Contains(text, c.never) {
			t.Errorf("%s: want %q and no %q in:\n%s", c.decision, c.says, c.never, text)
		}
	}
}

func TestAChoreographedOrderDoesNotWaitForASkippedCompensation(t *testing.T) {
	rec := decided(t, "cluster saga places=0 latency=10ms\ncommand c1 buy\nat 50ms crash n2\nrun 1s\n", "style=choreographed", "n3 compensation skip")
	if a := stagetest.Answer(rec); !strings.Contains(a.Title, "its refund waits for Payment") {
		t.Error(a.Title)
	}
}

// Scenarios can decide in states that no round reaches.
func TestEveryOptionWorksWithEverySetting(t *testing.T) {
	for _, settings := range []string{"style=choreographed", "pending=true forwards=true", "no-keys=true refunds-more=true"} {
		for _, round := range []string{lostReplies(0), surprises()[1], overtaken(Paying, ""), overtaken(Shipping, "")} {
			for _, d := range Protocol.Decisions {
				for _, o := range d.Options {
					var lines []string
					for step := Ordering; step <= Shipping; step++ {
						lines = append(lines, engine.Sprint("% % % about=o2", step.at(), d.Name, o.Name))
					}
					rec := decided(t, round, settings, slices.Repeat(lines, 2)...)
					if e := rec.Head().Ending(); e != nil && !slices.Contains([]string{"once", "ends", "backwards", "carried"}, e.Name) {
						t.Fatalf("%s, %s %s: %s\n%s", settings, d.Name, o.Name, e.Text, round)
					}
					engine.DrawScene(&Protocol, &stagetest.Answer(rec).Snapshot)
				}
			}
		}
	}
}
