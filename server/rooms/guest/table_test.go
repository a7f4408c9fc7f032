package guest

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

func TestAGuestPlaysASeatAndPrintsItsTable(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass, err := Open(t.Context(), url, wire.Opening{Name: "Ana", Scenario: sample, V: roomlog.PlayingVersion})
	if err != nil {
		t.Fatal(err)
	}
	var lines []string
	g := enter(t, Config{Servers: []string{url}, Pass: pass, Entry: func(r *roomlog.Room, e roomlog.Entry, out roomlog.Outcome) {
		if _, what, own := strings.Cut(Line(r, e, out), "*Ana"); own {
			lines = append(lines, strings.TrimSpace(what))
		}
	}})
	var p Place
	do := func(e roomlog.Entry) {
		t.Helper()
		if out, err := g.Do(t.Context(), e); err != nil || out.Reason != "" {
			t.Fatalf("%s: %+v, %v", e.Is, out, err)
		}
		if p, err = g.Place(t.Context(), p); err != nil {
			t.Fatal(err)
		}
	}
	do(roomlog.Entry{Is: "tables", Do: "twophase", Limit: 4, Free: true})
	do(p.Choice("yes"))
	do(p.Choice(""))
	do(roomlog.Entry{Is: "deal", Table: p.Table, Of: p.Of, Keep: 1})
	do(p.Round(1, 2, 5))
	if p.Seat != 2 || p.Game.Turn().Seat != 2 {
		t.Errorf("after a shift of 2, the guest has seat %d, and seat %d is asked", p.Seat, p.Game.Turn().Seat)
	}
	want := []string{"tables of 4 for twophase", "table 1: yes", "table 1: let the protocol decide", "table 1: rewind to answer 1", "table 1: round 2"}
	if !slices.Equal(lines, want) {
		t.Errorf("got %q, want %q", lines, want)
	}
}
