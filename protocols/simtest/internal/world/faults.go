package world

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/recording"
)

// Do applies a fault, and returns once the hosts have reacted to it.
func (w *World) Do(line string) error {
	w.mu.Lock()
	f, err := recording.ParseFault(line, w.names)
	w.mu.Unlock()
	if err != nil {
		return err
	}
	return w.inject(f)
}

func (w *World) inject(f *recording.Fault) error {
	result := make(chan error, 1)
	w.mu.Lock()
	w.schedule(w.now(), func() {
		err := w.apply(f)
		w.schedule(w.now(), func() {
			w.Recorder.heartbeat(w.now()) // tells Recover that the reaction is over
			result <- err
		})
	})
	w.mu.Unlock()
	return <-result
}

func (w *World) named(names []string) []*host {
	hosts := make([]*host, len(names))
	for i, name := range names {
		hosts[i] = w.hosts[slices.IndexFunc(w.hosts, func(h *host) bool { return h.Name == name })]
	}
	return hosts
}

func (w *World) apply(f *recording.Fault) error {
	step := recording.Step{Kind: recording.Inject, Fault: f}
	if f.Verb != "crash" && f.Verb != "restart" {
		w.Recorder.step(w.now(), step)
		w.rewire(f)
		w.retryResets()
		return nil
	}
	h := w.named(f.Groups[0])[0]
	switch step.Host = h.Name; {
	case f.Verb == "crash" && h.process == nil:
		return fmt.Errorf("cannot crash %s: it is already down; restart it first", h.Name)
	case f.Verb == "restart" && h.process != nil:
		return fmt.Errorf("cannot restart %s: it is still running; crash it first", h.Name)
	}
	if w.Recorder.step(w.now(), step); f.Verb == "crash" {
		w.crash(h, f.Silent)
	} else {
		w.boot(h)
	}
	return nil
}

func (w *World) rewire(f *recording.Fault) {
	n, hosts := &w.network, w.named(f.Groups[0])
	cut, heal := func(l *link) { l.cut = true }, func(l *link) { l.cut = false }
	switch f.Verb {
	case "partition":
		for i, from := range f.Groups {
			for j, to := range f.Groups {
				n.change(w.named(from), w.named(to), false, func(l *link) { l.cut = i != j })
			}
		}
	case "isolate":
		n.change(hosts, w.hosts, true, cut)
	case "cut":
		n.change(hosts[:1], hosts[1:], f.Both, cut)
	case "heal":
		if len(hosts) == 0 {
			hosts = w.hosts
		}
		n.change(hosts, hosts, false, heal)
	case "link":
		n.change(hosts[:1], hosts[1:], f.Both, func(l *link) { l.latency, l.loss = f.Latency, f.Loss })
	case "set":
		if f.Latency != nil {
			n.latency = *f.Latency
		} else {
			n.loss = *f.Loss
		}
	}
}

// RandomFaults injects and repairs one fault after another, for d. The faults and their times depend only on the seed and the hosts.
func (w *World) RandomFaults(d time.Duration) error {
	w.mu.Lock()
	r, hosts := engine.Stream(w.faults.Uint64(), 0, 0, 0), slices.Clone(w.names)
	w.mu.Unlock()
	switch {
	case d < time.Millisecond:
		return fmt.Errorf("RandomFaults(%v) is too short; give a duration such as 10*time.Second", d)
	case len(hosts) == 0:
		return errors.New("RandomFaults has no hosts to act on; call Server and Client first")
	}
	// Most faults outlast a timeout of a few hundred milliseconds, and some a longer one. A short run still has a fault.
	left, usual := d, min(1700*time.Millisecond, d/2)
	wait := func(longest time.Duration) {
		pause := min(longest/1000*time.Duration(100+r.IntN(900)), left)
		time.Sleep(pause)
		left -= pause
	}
	for wait(usual); left > 0; wait(usual) {
		fault, repair := randomFault(&r, hosts)
		refused := w.inject(fault) != nil // the test has crashed that host, so it stays down
		if r.IntN(6) == 0 {
			wait(d * 2 / 3)
		} else {
			wait(usual)
		}
		if !refused {
			_ = w.inject(repair) // it fails only if the test has already restarted the host
		}
	}
	return nil
}

func randomFault(r *engine.Rand, hosts []recording.Host) (fault, repair *recording.Fault) {
	var all, servers []string // in random order
	for _, h := range hosts {
		if all = slices.Insert(all, r.IntN(len(all)+1), h.Name); !h.Client {
			servers = slices.Insert(servers, r.IntN(len(servers)+1), h.Name)
		}
	}
	action := func(verb string, groups ...[]string) *recording.Fault {
		return &recording.Fault{Verb: verb, Groups: groups}
	}
	heal := action("heal", nil)
	switch kind := r.IntN(10); {
	case kind < 3 && len(servers) > 0:
		return action("crash", servers[:1]), action("restart", servers[:1])
	case kind < 7 && len(servers) > 1:
		minority := 1 + r.IntN(len(servers)/2)
		slices.Sort(servers[:minority])
		slices.Sort(servers[minority:])
		return action("partition", servers[:minority], servers[minority:]), heal
	case kind < 8 && len(servers) > 0 && len(all) > 1: // requests arrive, but responses don't
		others := slices.DeleteFunc(all, func(name string) bool { return name == servers[0] })
		return action("cut", []string{servers[0], others[0]}), heal
	}
	return action("isolate", all[:1]), heal
}
