package world

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

// One in this many...
const (
	overlapEvery  = 4 // faults has a second one during it
	longEvery     = 6 // faults outlasts the longer timeouts
	silentEvery   = 5 // crashes takes the machine down
	recoveryEvery = 4 // restarts may crash again at a Save
)

// A nemesis is one call of RandomFaults. Its faults depend on the seed and the hosts, and on when the servers save and send.
type nemesis struct {
	w       *World
	r       engine.Rand
	atSites engine.Rand // for the draws at each save or send, whose number depends on scheduling
	hosts   []*host
	mix     []faultKind
	call    int
	faults  int
	start   time.Time
	length  time.Duration
	usual   time.Duration // the longest of most faults, and of the pauses between them
}

// An injected fault awaits its repair.
type injected struct {
	id     FaultID
	kind   faultKind
	repair *recording.Fault
	down   *host // for a crash
}

// RandomFaults injects and repairs faults for d.
func (w *World) RandomFaults(d time.Duration) error {
	w.mu.Lock()
	seed := w.faults.Uint64()
	// Most faults outlast a timeout of a few hundred milliseconds. A short run still has a fault.
	n := &nemesis{
		w: w, r: engine.Stream(seed, streamFaults, 0, 0), atSites: engine.Stream(seed, streamSites, 0, 0), hosts: slices.Clone(w.hosts),
		call: w.calls, start: time.Now(), length: d, usual: min(1700*time.Millisecond, d/2),
	}
	w.calls++
	w.note(note{Call: &Call{Start: duration(w.now()), Length: d}})
	w.mu.Unlock()
	switch {
	case d < time.Millisecond:
		return fmt.Errorf("RandomFaults(%v) is too short; give a duration such as 10*time.Second", d)
	case len(n.hosts) == 0:
		return errors.New("RandomFaults has no hosts to act on; call Server and Client first")
	case n.call < len(w.Script):
		return w.replay(w.Script[n.call])
	}
	n.run()
	w.probeHalfOpen() // a test that waits for recovery need not allow for a keepalive's 15 s
	return nil
}

func (n *nemesis) run() {
	n.mix = drawMix(&n.r)
	n.sleep(n.usual / 10) // lets the hosts connect and set up
	for n.left() > 0 {
		first := n.next(n.drawKind(), n.draw(n.usual), false)
		if first == nil {
			continue
		}
		faults := []*injected{first}
		if second := n.overlap(first); second != nil {
			faults = slices.Insert(faults, n.r.IntN(2), second)
		}
		for _, f := range faults {
			n.sleep(n.drawLength(f))
			n.repair(f)
		}
	}
}

// overlap may inject a second fault during the first. A server that is not durable may keep its state on its peers, and so relies on
// them while it restarts. Its crashes overlap nothing.
func (n *nemesis) overlap(first *injected) *injected {
	kind := n.drawKind()
	sameRepair := kind.family() == first.kind.family() && kind.family() != crash
	if n.r.IntN(overlapEvery) != 0 || sameRepair || first.down != nil && !n.isDurable(first.down) {
		return nil
	}
	return n.next(kind, n.draw(n.usual/2), true)
}

// next injects a fault after a pause, or sooner if it is a crash at a Save or a send. It returns nil if it injected none.
func (n *nemesis) next(kind faultKind, pause time.Duration, overlapping bool) *injected {
	n.faults++
	f := &injected{id: FaultID{n.call, n.faults}, kind: kind}
	switch kind {
	case crashAtSave:
		if n.awaitSave(f, pause, func(h *host) bool { return h.durable || !overlapping }) {
			return f
		}
	case crashAtSend:
		f.down = n.awaitSend(pause)
	default:
		n.sleep(pause)
	}
	if n.left() <= 0 {
		return nil
	}
	fault := n.drawFault(f, overlapping)
	if fault == nil {
		return nil
	}
	n.record(f, fault.String(), n.elapsed(), f.repair)
	if n.w.inject(fault) != nil { // the test has crashed that host since it was drawn, so it stays down
		return nil
	}
	return f
}

// repair ends a fault. A server may crash again while it recovers, and then needs another restart.
func (n *nemesis) repair(f *injected) {
	n.record(f, f.repair.String(), n.elapsed(), nil)
	inRecovery := n.r.IntN(recoveryEvery) == 0 && f.down != nil && n.isDurable(f.down) && n.left() > 0
	if !inRecovery {
		_ = n.w.inject(f.repair) // it fails only if the test has already restarted the host
		return
	}
	if n.awaitSave(f, n.usual/20, func(h *host) bool { return h == f.down }) {
		n.sleep(n.drawLength(f))
		n.repair(f)
	}
}

// drawLength returns how long a fault lasts. A durable server usually restarts at once, as under a supervisor, so that its peers
// are still in the middle of their work.
func (n *nemesis) drawLength(f *injected) time.Duration {
	quick, long := n.r.IntN(4) != 0, n.r.IntN(longEvery) == 0
	switch {
	case quick && f.down != nil && n.isDurable(f.down):
		return n.draw(n.usual / 10)
	case long:
		return n.draw(n.length * 2 / 3)
	}
	return n.draw(n.usual)
}

func (n *nemesis) isDurable(h *host) bool {
	n.w.mu.Lock()
	defer n.w.mu.Unlock()
	return h.durable
}

func (n *nemesis) record(f *injected, line string, at time.Duration, repair *recording.Fault) {
	n.w.mu.Lock()
	defer n.w.mu.Unlock()
	n.note(f, line, at, repair)
}

// note adds a step that is done now to the run's script. It requires the world's lock.
func (n *nemesis) note(f *injected, line string, at time.Duration, repair *recording.Fault) {
	n.w.note(note{Step: &Step{Fault: f.id, Line: line, At: at, Done: n.elapsed()}})
	if repair != nil {
		n.w.note(note{Repair: &Step{Fault: f.id, Line: repair.String(), At: n.length, Done: n.length}})
	}
}

// draw returns between a tenth of longest and all of it.
func (n *nemesis) draw(longest time.Duration) time.Duration {
	return (longest / 1000 * time.Duration(100+n.r.IntN(900))).Round(grain(n.length))
}

func (n *nemesis) sleep(d time.Duration)  { time.Sleep(min(d, n.left())) }
func (n *nemesis) elapsed() time.Duration { return time.Since(n.start).Truncate(time.Microsecond) }
func (n *nemesis) left() time.Duration    { return n.length - n.elapsed() }
