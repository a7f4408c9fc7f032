package sim

import (
	"testing"

	"quorumlab/protocols/engine"
)

// A hoarder keeps a kilobyte in memory at every tick, and writes nothing.
type hoarder struct{ kept [][1024]byte }

func (h *hoarder) Step(_ engine.Input, out *engine.Out) {
	h.kept = append(h.kept, [1024]byte{})
	out.SetTimer(alarm{}, msec)
}

func TestTheMemoryLimitCountsNodeStateAndCheckpoints(t *testing.T) {
	const limit = 32 << 20
	p := &engine.Protocol{Name: "hoarder", Timers: []any{alarm{}},
		Roles: []engine.Role{{Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 1, New: func(engine.Birth) engine.Node { return &hoarder{} }}}}
	o := Options{Settings: Settings{Bytes: limit}}
	r, err := Record(p, o)
	if err != nil {
		t.Fatal(err)
	}
	r.Run(ms(30_000))
	held := len(r.head.nodes[0].impl.(*hoarder).kept) << 10
	for _, point := range r.points {
		held += len(point.world.nodes[0].impl.(*hoarder).kept) << 10
	}
	if e := r.head.Ending(); e == nil || e.Reason != LimitBytes || held > limit || held < limit/4 {
		t.Fatalf("ending %+v with %d bytes of node state held, limit %d", e, held, limit)
	}
	o.NoTrace = true
	bare, err := New(p, o)
	if err != nil {
		t.Fatal(err)
	}
	if bare.Run(ms(30_000)); bare.Count() != r.head.Count() {
		t.Errorf("the run ends after %d events when it is recorded, and after %d when not", r.head.Count(), bare.Count())
	}
}

func TestSeekingForwardGoesOnFromTheLastMomentUnlessACheckpointIsNearer(t *testing.T) {
	p := &engine.Protocol{Name: "hoarder", Timers: []any{alarm{}}, Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 1, New: func(engine.Birth) engine.Node { return &hoarder{} }}}}
	r, err := Record(p, Options{})
	if err != nil {
		t.Fatal(err)
	}
	r.Run(ms(6_000))
	from, to := r.points[len(r.points)-2].world.count, r.points[len(r.points)-1].world.count
	if to-from < r.every+3 {
		t.Fatalf("the checkpoints at %d and %d are too close for this test", from, to)
	}
	seek := func(k EventID) *World {
		w, err := r.Seek(k)
		if err != nil {
			t.Fatal(err)
		}
		if plain, err := r.Replay(k); err != nil || plain.Hash() != w.Hash() {
			t.Fatalf("event %d differs from a replay (%v)", k, err)
		}
		return w
	}
	if first := seek(from + 1); seek(to-1) != first {
		t.Error("a seek between the same two checkpoints started again")
	}
	if first := seek(from + 1); seek(to) == first {
		t.Error("a seek passed a checkpoint")
	}
}
