package story

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
	"quorumlab/wasm/internal/explain/sandbox"
)

const (
	slowness    = 4 // how many times longer than before the first click an operation may take on a green card
	failuresMin = 2 // in a row, that keep a card from being green
)

// An unserved is a client's operations that show that it gets no service, whatever its engine concludes.
type unserved struct {
	first, last sim.Op      // one open operation, or the ends of a series of failures
	failures    int         // in that series
	waited      engine.Time // by the open one
	usual       engine.Time // the longest that an operation took before the first click, if any returned
	noServer    bool        // there is no operation to show, because no server runs
	probe       bool        // it is the sandbox's probe, and no part of the run
}

// checkService is the floor under an engine's good verdict. It reads the history, and knows no kind of fault. A system is exempt, since
// its requests have timeouts of their own.
func (f *Findings) checkService(w *sim.World) {
	if f.Answer == nil || w.Ending() != nil || w.Protocol().System != nil {
		return
	}
	s := &f.Answer.Snapshot
	if f.clients = runningClients(s); f.Answer.Verdict != engine.Good {
		return
	}
	if !slices.ContainsFunc(s.Members, func(m engine.Member) bool { return !m.Outside && !m.Down && !m.Paused }) {
		f.unserved = &unserved{noServer: true}
	}
	if f.unserved != nil || !f.concluded() { // without a conclusion, the score decides
		return
	}
	h := healthyPhase(w, s)
	for _, m := range s.Members {
		if started, runs := f.clients[m.ID]; runs && f.unserved == nil {
			f.unserved = h.unserved(s, w.OpsSoFar(), m.ID, started)
		}
	}
	switch {
	case f.unserved == nil && !s.Loaded:
		f.probe(w, s)
	case f.unserved != nil && f.unserved.failures > 0: // a fault may fail a few requests, and then be used up
		if f.ahead(w, nil, f.unserved.last.Client) == nil {
			f.unserved = nil
		}
	}
}

// runningClients returns the clients that run, each with the last action that set it going again.
func runningClients(s *engine.Snapshot) map[engine.NodeID]engine.Moment {
	clients := map[engine.NodeID]engine.Moment{}
	for _, m := range s.Members {
		if m.Outside && s.Links.Passes(m.ID, m.ID) {
			clients[m.ID] = engine.Moment{}
		}
	}
	for _, a := range s.Past.Actions() {
		if _, runs := clients[a.Node]; runs && engine.Is("restart", "resume", "manual")(a) {
			clients[a.Node] = a
		}
	}
	return clients
}

// A baseline is what the operations before the first click show about the service that clients can expect.
type baseline struct {
	usual, patience engine.Time
	// These are kinds of operation.
	waiting []string // one had been open for long, as for a lock
	failing []string // one had failed
	served  []string // one had succeeded
}

func healthyPhase(w *sim.World, s *engine.Snapshot) (h baseline) {
	settle := engine.Time(sandbox.Settle(w.Protocol()))
	click := s.Past.Actions().First(func(m engine.Moment) bool { return m.At > 0 })
	if !click.Happened() {
		click.At = min(s.Now, engine.Time(sandbox.Of(w.Protocol()).Warmup))
	}
	ops := w.OpsSoFar()
	for i := 0; i < len(ops) && ops[i].CallAt < click.At; i++ {
		switch op, kind := &ops[i], engine.KindOf(ops[i].In); {
		case op.Open() || op.ReturnAt >= click.At:
			if click.At-op.CallAt > settle/8 {
				h.waiting = withKind(h.waiting, kind)
			}
		case op.Succeeded():
			h.usual, h.served = max(h.usual, op.ReturnAt-op.CallAt), withKind(h.served, kind)
		default:
			h.usual, h.failing = max(h.usual, op.ReturnAt-op.CallAt), withKind(h.failing, kind)
		}
	}
	if h.patience = max(slowness*h.usual, settle/4); h.usual == 0 {
		h.patience = settle
	}
	return h
}

// mayWait reports whether an operation can stay open in a healthy cluster.
func (h *baseline) mayWait(op *sim.Op) bool {
	_, waits := op.In.(engine.Waiter)
	return waits || slices.Contains(h.waiting, engine.KindOf(op.In))
}

func withKind(kinds []string, kind string) []string {
	if slices.Contains(kinds, kind) {
		return kinds
	}
	return append(kinds, kind)
}

// unserved returns a running client's oldest overdue operation since its last response, or else its latest operations if they have
// failed although the reader had stopped acting. It returns nil if it has neither.
func (h *baseline) unserved(s *engine.Snapshot, ops []sim.Op, client engine.NodeID, started engine.Moment) *unserved {
	var overdue *unserved
	failed := unserved{usual: h.usual}
	for i := len(ops) - 1; i >= 0; i-- {
		op := &ops[i]
		if op.Client != client || op.Controls() {
			continue
		}
		if op.Succeeded() || int64(op.Call) < started.Event && started.Name == "restart" {
			break
		}
		switch kind := engine.KindOf(op.In); {
		case op.Open() && h.mayWait(op): // the later ones may be queued behind it
			return nil
		case op.Open() && failed.failures == 0 && s.Now-max(op.CallAt, started.At) > h.patience:
			overdue = &unserved{first: *op, last: *op, waited: s.Now - op.CallAt, usual: h.usual}
		case !op.Open() && slices.Contains(h.served, kind) && !slices.Contains(h.failing, kind):
			if failed.first = *op; failed.failures == 0 {
				failed.last = *op
			}
			failed.failures++
		}
	}
	if overdue == nil && s.Loaded && failed.failures >= failuresMin && failed.last.CallAt > s.Past.Actions().Last(nil).At {
		return &failed
	}
	return overdue
}

// probe gives the sandbox's probe to every node that takes it, in a copy of the run.
func (f *Findings) probe(w *sim.World, s *engine.Snapshot) {
	box := sandbox.Of(w.Protocol())
	if box.Probe == "" {
		return
	}
	var commands []sim.Action
	for _, m := range s.Members {
		words, _ := engine.Words("command " + m.ID.String() + " " + box.Probe)
		if a, err := w.ParseAction(words); err == nil {
			commands = append(commands, a)
		}
	}
	if op := f.ahead(w, commands, 0); op != nil {
		f.unserved = &unserved{first: *op, last: *op, waited: engine.Time(box.Settle), probe: true}
	}
}

// ahead lets a copy of a complete run settle once more, after some commands. It returns a client's first new operation if none of them
// succeeds, and otherwise nil. The client 0 stands for all.
func (f *Findings) ahead(w *sim.World, commands []sim.Action, client engine.NodeID) *sim.Op {
	if !f.complete || !w.Clonable() {
		return nil
	}
	copied := w.Checkpoint()
	copied.Run(f.end)
	sent := len(copied.Ops())
	for _, a := range commands {
		_ = copied.Apply(a) // a node that is down refuses it
	}
	copied.Run(f.end + engine.Time(sandbox.Settle(w.Protocol())))
	f.probed = int(copied.Count() - w.Count())
	ops := slices.DeleteFunc(copied.Ops()[sent:], func(op sim.Op) bool { return client != 0 && op.Client != client })
	if len(ops) == 0 || copied.Ending() != nil || slices.ContainsFunc(ops, func(op sim.Op) bool { return op.Succeeded() }) {
		return nil
	}
	return &ops[0]
}

func (u *unserved) title() string {
	switch {
	case u.noServer:
		return "No server is running"
	case u.probe:
		return "No node can serve a new request"
	case u.failures > 0:
		return say.Sprintf("%v's last %d requests failed", u.last.Client, u.failures)
	}
	return say.Sprintf("One of %v's requests has been waiting for %s", u.last.Client, readable(u.waited))
}

// tellUnserved words the outcome of a run that its engine calls good, although a client is not served.
func (t *Teller) tellUnserved(o *Outcome) {
	u := t.final.unserved
	request := func(op *sim.Op) string { return op.Client.String() + "'s " + phrase.Request(op.In) }
	now := func(text string) Step {
		step := t.stepAt(t.Last, text)
		if step.At, step.Pins = t.Until, nil; u.last.Client != 0 {
			step.Pins = []engine.End{engine.At(u.last.Client)}
		}
		return step
	}
	o.Title, o.Text = phrase.Sentence(t.names.Replace(u.title())), t.final.Score.sentence()
	switch {
	case u.noServer:
		o.Steps = []Step{now("Nothing can happen without a server")}
	case u.probe:
		o.Text = say.Sprintf("In a copy of the run, every running node was asked to %s. None had succeeded after %s.", phrase.Brief(u.last.In), readable(u.waited))
		o.Steps = []Step{now("A new request would fail or get no response")}
	case u.failures > 0:
		o.Steps = []Step{t.stepAt(u.first.Return, request(&u.first)+" fails"), t.stepAt(u.last.Return, request(&u.last)+" fails too")}
	default:
		call := t.stepAt(u.last.Call, phrase.Command(u.last.Client, u.last.In))
		call.ofAction, call.worded = true, true // if it is a click, it needs no second step
		o.Steps = []Step{call, now(request(&u.last) + " still has no response")}
		if u.usual > 0 {
			o.Text = say.Sprintf("Before the first action, no request took more than %s. %s", readable(u.usual), o.Text)
		}
	}
}
