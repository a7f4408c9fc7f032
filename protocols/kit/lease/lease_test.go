package lease

import (
	"testing"

	"pgregory.net/rapid"

	"quorumlab/protocols/engine"
)

func TestALeaseExpiresOnTheSlowestHolderBeforeTheFastestGrantor(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		const one = 1_000_000
		terms := Terms{engine.Duration(rapid.Int64Range(0, int64(engine.DurationMax)).Draw(t, "lasts")), engine.PerMillion(rapid.IntRange(0, 2*one).Draw(t, "drift"))}
		held := terms.Held()
		if held*(one+engine.Duration(terms.Drift)) > terms.Lasts*one {
			t.Fatalf("lease of %v: holding it for %v is too long for a drift of %v", terms.Lasts, held, terms.Drift)
		}
		if longer := held + 1; longer*(one+engine.Duration(terms.Drift)) <= terms.Lasts*one {
			t.Fatalf("lease of %v: holding it for %v is shorter than necessary for a drift of %v", terms.Lasts, held, terms.Drift)
		}
	})
}

func TestADroppedRequestCannotBeGranted(t *testing.T) {
	table, err := room().Table()
	if err != nil {
		t.Fatal(err)
	}
	out, terms := engine.NewOut(table, false), Terms{Lasts: engine.Minute}
	var h Holder
	for n := 1; n <= 3; n++ {
		h.Ask(n, terms, out)
	}
	h.Granted(1, out)
	h.Drop(3, out)
	if !h.Holds() {
		t.Error("expected the granted lease to remain valid")
	}
	if h.Granted(2, out) {
		t.Error("expected the grant for dropped request 2 to be ignored")
	}
	if !h.Granted(3, out) {
		t.Error("expected request 3 to be granted")
	}
}
