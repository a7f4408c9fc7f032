package sim

import (
	"fmt"
	"slices"
	"testing"

	"quorumlab/protocols/engine"
)

// statuses returns a node's status changes in the trace, each with its start time.
func statuses(w *World, slot int32) (all []string) {
	for i := 1; i <= w.Trace().Len(); i++ {
		e := w.Trace().Event(EventID(i))
		for fx := range w.Trace().EffectsOf(e) {
			if e.Node == slot && fx.Kind == ShownStatus {
				all = append(all, fmt.Sprintf("%s %s @%v", w.protocol.Statuses[fx.Type].Name, w.Trace().Bytes(fx.Off, fx.Len), max(e.At, fx.Leaves)))
			}
		}
	}
	return all
}

func TestAStatusIsShownAtOnceAndUndoneIfACrashLosesIt(t *testing.T) {
	watched := func() *World {
		return toyWorld(t, func(o *Options) { o.Settings.Fsync, o.Watch = engine.Exactly(5*engine.Millisecond), true })
	}
	w := watched()
	do(t, w, "command n1 count")
	shows := func(want string) {
		t.Helper()
		if p := w.Picture(0); p.Tally != want {
			t.Errorf("at %v the node's view shows %q, want %q", w.Now(), p.Tally, want)
		}
	}
	shows("0 things, 1 counted")
	w.Run(ms(5))
	shows("0 things, 1 counted")
	do(t, w, "command n1 busy", "command n1 count")
	shows("0 things, 2 counted")
	if got, want := statuses(w, 0), []string{"up 0 things @0ms", "up 0 things, 1 counted @0ms", "busy 0 things, 1 counted @5ms", "busy 0 things, 2 counted @5ms"}; !slices.Equal(got, want) {
		t.Errorf("the trace has %q, want %q", got, want)
	}

	for how, want := range map[string]string{"lost": "0 things", "kept": "0 things, 1 counted"} {
		w = watched()
		do(t, w, "command n1 count")
		w.Run(ms(2))
		do(t, w, "crash n1 disk="+how)
		shows(want)
		if got := statuses(w, 0); how == "lost" && got[len(got)-1] != "up 0 things @2ms" {
			t.Errorf("after the crash the trace has %q", got)
		}
	}
}
