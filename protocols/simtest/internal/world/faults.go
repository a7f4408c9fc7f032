package world

import (
	"fmt"
	"runtime/debug"
	"slices"

	"quorumlab/protocols/internal/recording"
	"quorumlab/protocols/internal/stacks"
)

// Do applies a fault, and returns once the hosts have reacted to it. A crash at a Save first waits for that Save.
func (w *World) Do(line string) error {
	line, point, err := cutSavePoint(line)
	if err != nil {
		return err
	}
	w.mu.Lock()
	f, err := recording.ParseFault(line, w.names)
	caller := stacks.Process()
	neverReached := w.saves.stopped[caller]
	w.mu.Unlock()
	if err != nil || neverReached {
		return err
	}
	call := DoCall{Place: stacks.UserLine(string(debug.Stack())), Line: f.String(), At: w.now(), AtSave: point != nil}
	if call.AtSave {
		call.Line += " " + point.String()
	}
	w.mu.Lock()
	w.note(note{Do: &call})
	w.mu.Unlock()
	if call.AtSave {
		return w.crashAtSave(f, point, caller, call)
	}
	return w.inject(f)
}

func (w *World) inject(f *recording.Fault) error {
	result := make(chan error, 1)
	w.mu.Lock()
	w.schedule(w.now(), func() {
		err := w.apply(f)
		w.afterReaction(func() { result <- err })
	})
	w.mu.Unlock()
	return <-result
}

// afterReaction calls f once the hosts have reacted to the current step.
func (w *World) afterReaction(f func()) {
	w.schedule(w.now(), func() {
		w.Recorder.heartbeat(w.now()) // tells Recover that the reaction is over
		f()
	})
}

func hostFault(verb string, h *host) *recording.Fault {
	return &recording.Fault{Verb: verb, Groups: [][]string{{h.Name}}}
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
