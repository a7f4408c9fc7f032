package singlecopy_test

import (
	"reflect"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/kit/register"
	singlecopy "quorumlab/protocols/models/single-copy"
	"quorumlab/protocols/sim"
)

func TestAnswer(t *testing.T) {
	p := &singlecopy.Protocol
	for _, want := range []struct {
		incident int
		after    engine.Duration
		verdict  engine.Verdict
		title    string
	}{
		{0, engine.Second, engine.Broken, "The only copy of v1 was lost in the crash"},
		{1, 1900 * engine.Millisecond, engine.Degraded, "A client gets no response, and there is no replica to ask"},
		{1, 3 * engine.Second, engine.Good, "The copy survives, but clients had to wait"},
	} {
		rec := stagetest.Sandbox(t, p, "")
		stagetest.Press(t, rec, p.Sandbox.Incidents[want.incident], want.after)
		if a := stagetest.Answer(rec); a.Verdict != want.verdict || a.Title != want.title {
			t.Errorf("got %v, %q; want %+v", a.Verdict, a.Title, want)
		}
	}
}

// The lists are cached in the trace, which a seek shares and a rewind cuts.
func TestThePastIsTheSameHoweverAnEventIsReached(t *testing.T) {
	p := &singlecopy.Protocol
	lists := func(w *sim.World) (all []engine.Moments) {
		past := w.Snapshot(nil).Past
		for _, list := range []engine.Moments{past.Actions(), past.Statuses(), past.Handled(register.PutMsg{}), past.Sent(register.GetOk{})} {
			all = append(all, append(engine.Moments{}, list...))
		}
		return all
	}
	rec := stagetest.Sandbox(t, p, "")
	k, want := rec.Head().Count(), lists(rec.Head())
	if puts, gets := want[2], want[3]; len(puts) != 1 || puts[0].Value.(register.PutMsg).Value != "v1" || len(gets) != 2 || gets[0].Peer.String() != "c2" {
		t.Fatalf("after one put and two gets: %+v", want)
	}
	stagetest.Press(t, rec, p.Sandbox.Incidents[0], 3*engine.Second)
	if crash := lists(rec.Head())[0].Last(engine.IsFault); crash.Text != "crash n1" || crash.Node.String() != "n1" {
		t.Errorf("the last fault is %+v", crash)
	}
	if w, err := rec.Seek(k); err != nil || !reflect.DeepEqual(lists(w), want) {
		t.Errorf("after a seek: %v, %+v; want %+v", err, lists(w), want)
	}
	if err := rec.Rewind(k); err != nil {
		t.Fatal(err)
	}
	stagetest.Press(t, rec, p.Sandbox.Incidents[1], 3*engine.Second)
	if actions := lists(rec.Head())[0]; actions.Last(engine.Is("crash")).Happened() || !actions.Last(engine.Is("pause")).Happened() {
		t.Errorf("after a rewind and a pause: %+v", actions)
	}
}
