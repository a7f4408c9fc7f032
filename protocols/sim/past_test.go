package sim

import (
	"testing"

	"quorumlab/protocols/engine"
)

// A diarist mentions a topic in a note at every tick, and remembers it at every hundredth.
type diarist struct{ ticks int64 }

func (d *diarist) Step(_ engine.Input, out *engine.Out) {
	out.Note("Tick % is no milestone.", d.ticks)
	if d.ticks%100 == 0 {
		out.Remember("milestone", "reached", d.ticks)
		out.Remember("rarity", "seen", -d.ticks)
	}
	d.ticks++
	out.SetTimer(alarm{}, msec)
}

func TestRememberedListsOneTopicWithoutAllocatingForUnrelatedEvents(t *testing.T) {
	p := &engine.Protocol{Name: "diarist", Timers: []any{alarm{}}, Roles: []engine.Role{
		{Name: "server", Letter: 'n', Min: 1, Default: 1, Max: 1, New: func(engine.Birth) engine.Node { return &diarist{} }}}}
	r, err := Record(p, Options{Explain: true})
	if err != nil {
		t.Fatal(err)
	}
	r.Run(ms(999))
	earlier := &past{w: r.head, trace: r.Trace()}
	milestones := earlier.Remembered("milestone")
	if len(milestones) != 10 {
		t.Fatalf("expected 10 milestones, got %v", milestones)
	}
	for i, m := range milestones {
		if m.Text != "reached" || m.N != int64(100*i) || m.Event != m.N+1 {
			t.Errorf("milestone %d is %+v", i, m)
		}
	}
	allocations := testing.AllocsPerRun(1, func() {
		r.Trace().listings = nil
		earlier.Remembered("rarity")
	})
	if allocations > 100 {
		t.Errorf("listing 10 of %d events took %v allocations", r.head.Count(), allocations)
	}
}
