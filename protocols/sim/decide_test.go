package sim

import (
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

func TestDecideSettlesOneDecisionOfOneNode(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "decide n1 obey no", "decide n1 gossip tell", "command n2 ponder about=a", "command n1 ponder about=a", "command n1 ponder about=a")
	hears(t, w, "n1", "tell a @0ms", "keep-quiet a @0ms")
	hears(t, w, "n2", "keep-quiet a @0ms")
	if want := []Decide{{engine.ID('n', 1), "obey", "no", ""}}; !slices.Equal(w.Undecided(), want) {
		t.Errorf("undecided: got %v, want %v", w.Undecided(), want)
	}
	if want := []Decide{{engine.ID('n', 1), "gossip", "tell", "a"}}; !slices.Equal(w.Overruled(), want) {
		t.Errorf("overruled: got %v, want %v", w.Overruled(), want)
	}
}

func TestDecideWaitsForItsSubject(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "decide n1 gossip tell about=b", "decide n1 gossip keep-quiet about=b")
	do(t, w, "command n1 ponder about=a", "command n1 ponder about=b", "command n1 ponder about=b")
	hears(t, w, "n1", "keep-quiet a @0ms", "tell b @0ms", "keep-quiet b @0ms")
	if left := w.Undecided(); len(left) > 0 {
		t.Errorf("undecided: %v", left)
	}
}

func TestDecideOutlastsARestartButNotARemoval(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "decide n1 gossip tell", "crash n1", "decide n1 gossip tell", "restart n1", "command n1 ponder about=a", "command n1 ponder about=b")
	hears(t, w, "n1", "restart @0ms", "tell a @0ms", "tell b @0ms")
	if do(t, w, "decide n2 obey no", "remove n2"); len(w.Undecided()) > 0 {
		t.Errorf("undecided: %v", w.Undecided())
	}
}

func TestDecideAppliesInsideADelivery(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "command n1 tell to=n2 text=obey times=2", "decide n2 obey no about=n1", "deliver n1.1", "deliver n1.2")
	hears(t, w, "n2", "obeys: no @0ms", "obeys: yes @0ms")
}

func TestDecideAcceptsOtherSpellings(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "decide n1 Gossip keep_quiet")
	if want := []Decide{{engine.ID('n', 1), "gossip", "keep-quiet", ""}}; !slices.Equal(w.Undecided(), want) {
		t.Errorf("got %v, want %v", w.Undecided(), want)
	}
}

func TestACheckpointHasItsOwnDecisions(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "decide n1 gossip tell about=a", "decide n1 gossip tell about=b")
	c := w.Checkpoint()
	do(t, w, "command n1 ponder about=a")
	if s := c.Judge()[0]; len(c.Undecided()) != 2 || len(c.Overruled()) > 0 || s.Because != "" {
		t.Errorf("the copy has changed: %v, %v, %+v", c.Undecided(), c.Overruled(), s)
	}
	if do(t, c, "command n1 ponder about=a"); c.Hash() != w.Hash() {
		t.Errorf("the copy decided otherwise: %x and %x", c.Hash(), w.Hash())
	}
}

func TestARewindRestoresAUsedDecision(t *testing.T) {
	r, err := Record(&toy, Options{Check: true})
	if err != nil {
		t.Fatal(err)
	}
	act(t, r, parse(t, "decide n1 gossip tell"))
	before := r.Head().Count()
	act(t, r, parse(t, "command n1 ponder about=a"))
	if err := r.Rewind(before); err != nil {
		t.Fatal(err)
	}
	if w := r.Head(); len(w.Overruled()) > 0 || w.Judge()[0].Because != "" {
		t.Errorf("the override outlasts the rewind: %v, %+v", w.Overruled(), w.Judge()[0])
	}
	act(t, r, parse(t, "command n1 ponder about=b"))
	hears(t, r.Head(), "n1", "tell b @0ms")
}

func TestOnlyAChoiceAgainstTheProtocolWaivesItsInvariants(t *testing.T) {
	w := toyWorld(t, nil)
	do(t, w, "decide n1 gossip tell", "command n1 ponder")
	w.Run(ms(50))
	const because = `n1 choosing "tell" in its "gossip" decision`
	if l := w.Lapses(); w.Ending() != nil || len(l) != 1 || l[0].Name != "quiet" || l[0].Because != because {
		t.Errorf("ending %v, lapses %+v", w.Ending(), l)
	}
	if do(t, w, "command n1 report text=x", "command n1 report text=x"); w.Ending() == nil || w.Ending().Name != "no repeats" {
		t.Errorf("another invariant was waived too: ending %v", w.Ending())
	}

	for _, lines := range [][]string{{"decide n1 gossip tell"}, {"decide n1 gossip keep-quiet", "command n1 ponder"}} {
		w = toyWorld(t, nil)
		do(t, w, append(lines, "command n1 tell to=n3 text=bad")...)
		if w.Run(ms(50)); w.Ending() == nil || len(w.Overruled()) > 0 {
			t.Errorf("after %q: ending %v, overruled %v", lines, w.Ending(), w.Overruled())
		}
	}
}

func TestAskGetsWhatNoActionHasSettledAndChangesNoHashByAgreeing(t *testing.T) {
	plain, asked := toyWorld(t, nil), toyWorld(t, nil)
	var texts []string
	asked.Hook(&Hooks{
		Before: func(int, engine.Input, engine.Node, engine.Rand, []byte) {}, After: func(int, engine.Input, engine.Node, *engine.Out) {},
		Ask: func(q *engine.Question) string { texts = append(texts, q.Text); return q.Own },
	})
	for _, w := range []*World{plain, asked} {
		do(t, w, "decide n1 gossip tell about=a", "command n1 ponder about=a", "command n1 ponder about=b")
	}
	if !slices.Equal(texts, []string{"Gossip about b?"}) || plain.Hash() != asked.Hash() {
		t.Errorf("asked %q; hashes %x and %x", texts, plain.Hash(), asked.Hash())
	}
}

func TestAnImpossibleDecideChangesNothing(t *testing.T) {
	w := toyWorld(t, nil)
	refused(t, w, "decide n9 gossip tell", "n9")
	hash := w.Hash()
	if err := w.Apply(Decide{Node: engine.ID('n', 1), Decision: "gossip"}); err == nil || w.Hash() != hash || len(w.Undecided()) > 0 {
		t.Errorf("a decide without an option: %v, undecided %v", err, w.Undecided())
	}
}
