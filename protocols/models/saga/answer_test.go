package saga

import (
	"fmt"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/sim"
)

// play presses incidents by their titles, and lets each one settle.
func play(t *testing.T, settings string, wait engine.Duration, titles ...string) *sim.Recording {
	t.Helper()
	rec := stagetest.Sandbox(t, &Protocol, settings)
	rec.Run(rec.Head().Now() + engine.Time(wait))
	for _, title := range titles {
		applied := false
		for _, in := range Protocol.Sandbox.Incidents {
			applied = applied || in.Title == title && stagetest.Press(t, rec, in, Protocol.Sandbox.Settle)
		}
		if !applied {
			t.Fatalf("%s does not apply", title)
		}
	}
	return rec
}

func TestAnswers(t *testing.T) {
	const events = "style=choreographed"
	for _, c := range []struct {
		settings, incidents string
		verdict             engine.Verdict
		title, owed         string
	}{
		{"", "Fill the truck", engine.Degraded, "Shipping rejected o5, so the Order service undid the earlier steps", "$0"},
		{events, "Fill the truck", engine.Degraded, "so each earlier service undid its own step", "$0"},
		{"", "Fill the truck,Empty the truck", engine.Good, "so the Order service undid the earlier steps", "$0"},
		{"", "Kill Shipping", engine.Degraded, "o3 is charged, and its refund waits for Shipping", "$40"},
		{"", "Kill order service", engine.Degraded, "Nothing is locked, but c1 has paid $40 for an undecided order", "$40"},
		{events, "Kill order service", engine.Degraded, "on their own, but it is not confirmed", "$0"},
		{"", "Kill order service,Restart services", engine.Good, "resumed o3 from its saga log and completed it", "$0"},
		{"", "Pause Payment", engine.Good, "Payment timed out but did charge the card, so the step was undone", "$0"},
		{"", "Cancel an order", engine.Degraded, "o3 was refunded, but its parcel could not be recalled", "$0"},
		{"tries=5", "Make Shipping fail", engine.Good, "Shipping failed, but a retry completed o3", "$0"},
	} {
		rec := play(t, c.settings, 0, strings.Split(c.incidents, ",")...)
		a := stagetest.Answer(rec)
		if a.Verdict != c.verdict || !strings.Contains(a.Title, c.title) || a.Counters[2].Value != c.owed {
			t.Errorf("%s %s: %v, %q, owed %s", c.settings, c.incidents, a.Verdict, a.Title, a.Counters[2].Value)
		}
		bought := 0
		for _, op := range rec.Head().Ops() {
			if _, ok := op.Out.(Bought); ok {
				bought++
			} else if _, ok := op.Out.(TakenBack); ok {
				bought--
			}
		}
		if got := a.Counters[0].Value; got != engine.Sprint("%", bought) {
			t.Errorf("%s %s: %s orders completed, but the customer has %d", c.settings, c.incidents, got, bought)
		}
	}
}

func TestIncidentsStrikeInTheirPhaseWheneverTheyArePressed(t *testing.T) {
	for wait := engine.Duration(0); wait < 2*engine.Second; wait += 130 * engine.Millisecond {
		for _, c := range [][3]string{
			{"", "Fill the truck", "Compensated"}, {"style=choreographed", "Fill the truck", "Compensated"}, {"", "Kill order service", "Undecided"},
		} {
			if a := stagetest.Answer(play(t, c[0], wait, c[1])); a.Label != c[2] {
				t.Errorf("%s %s after %v: %s: %s", c[0], c[1], wait, a.Label, a.Title)
			}
		}
	}
}

func TestAFullTruckSurvivesACrash(t *testing.T) {
	s := stagetest.Text(t, &Protocol, "cluster saga chairs=5\ncommand c1 buy\nrun 1s\ncommand n4 truck room=0\nrun 1s\ncrash n4\nrestart n4\n"+
		"command c1 buy\nrun 1s\n")
	stagetest.Shows(t, s, "n4", "o1 shipped[committed]", "o2 rejected[outlined]", "room on the truck 0")
	if len(s.Violations) > 0 {
		t.Error(s.Violations[0].Text)
	}
}

func TestATornWriteChangesTheTruckWhollyOrNotAtAll(t *testing.T) {
	for seed := 1; seed <= 20; seed++ {
		s := stagetest.Text(t, &Protocol, fmt.Sprintf("cluster saga fsync=5ms seed=%d\ncommand c1 buy\nrun 1s\ncommand n4 truck room=0\n"+
			"crash n4 disk=torn\nrestart n4\nrun 1s\n", seed))
		if len(s.Violations) > 0 {
			t.Errorf("seed %d: %s", seed, s.Violations[0].Text)
		}
	}
}
