package guest

import (
	"strings"
	"testing"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

func TestAGuestGoesOnWithTheClass(t *testing.T) {
	t.Parallel()
	url, _ := serve(t, t.TempDir(), "127.0.0.1:0")
	pass := opened(t, url)
	joined, err := Join(t.Context(), url, pass.Code, "Ben")
	if err != nil {
		t.Fatal(err)
	}
	heard := make(chan string, 100)
	guests := []*Guest{
		enter(t, Config{Servers: []string{url}, Pass: pass}),
		enter(t, Config{Servers: []string{url}, Pass: joined, Entry: func(r *roomlog.Room, e roomlog.Entry, out roomlog.Outcome) {
			if e.Is == "scenario" {
				heard <- Line(r, e, out)
			}
		}}),
	}
	if same, err := Open(t.Context(), url, wire.Opening{Scenario: "# Alice pays Bob.\ncluster twophase nodes=3 seed=7\n", At: []int64{90_000}, In: &pass}); err != nil || same != pass {
		t.Fatalf("expected the pass that he has, got %+v (%v)", same, err)
	}
	var moments [2]Moment
	for i, g := range guests {
		if err := g.Wait(t.Context(), func(r *roomlog.Room) bool { return r.Branch() == 1 }); err != nil {
			t.Fatal(err)
		}
		if moments[i], err = g.Last(); err != nil {
			t.Fatal(err)
		}
	}
	if moments[0] != moments[1] || moments[0].At.At != 90_000 || moments[0].Events == 0 {
		t.Errorf("they have gone on to %+v", moments)
	}
	if line := <-heard; !strings.Contains(line, "scenario twophase nodes=3 seed=7 at 90ms") {
		t.Errorf("expected to be told with what, got %q", line)
	}
}
