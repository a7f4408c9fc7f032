package answer_test

import (
	"maps"
	"os"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/clicktest"
)

// notServed is the label of a card that the platform has made amber, although the engine's verdict is good.
const notServed = "Not served"

// anyServer stands for the clients of a sandbox whose commands go straight to its servers.
const anyServer engine.NodeID = 0

// A future is what the clients get if a run goes on after its card.
type future struct {
	clients map[engine.NodeID]*service // those that run
	crashes bool                       // a fail action strikes again, which the card can't know
}

// A service is what one client gets.
type service struct {
	all   requests    // that are open at the card, or are sent in the two times to settle after it
	soon  requests    // that are answered after the card, or sent in the first; only a response within one and a half counts
	waits engine.Time // at the card, since the first request after its last success

	slowest   engine.Time // of its successes in the whole run
	restarted bool
	queues    bool // at the card, it waits for something that another client may hold
}

type requests struct{ sent, acked int }

func (r *requests) add(acked bool) {
	r.sent++
	if acked {
		r.acked++
	}
}

// ahead lets a replay go on for three times to settle, with the commands in its protocol's probe file if there is one.
func (o *oracle) ahead(r *replayed) *future {
	if r.future != nil {
		return r.future
	}
	w := r.world
	r.future = &future{clients: map[engine.NodeID]*service{}}
	if w.Ending() != nil {
		return r.future
	}
	running := map[engine.NodeID]engine.NodeID{} // to the client that a node counts as
	for _, id := range w.Global().IDs {
		node, _ := w.Node(id)
		switch {
		case node.Flags&(sim.FlagCrashed|sim.FlagPaused|sim.FlagManual|sim.FlagRemoved) != 0:
		case node.Role.Outside:
			running[id] = id
		default:
			running[id] = anyServer
		}
	}
	o.probe(w)
	w.Run(r.end + 3*o.settle)
	actions := w.Snapshot(nil).Past.Actions()
	r.future.crashes = actions.Last(engine.Is("crash", "lose")).At > r.end
	for _, op := range w.Ops() {
		client, runs := running[op.Client]
		if !runs || op.Controls() {
			continue
		}
		if r.future.clients[client] == nil {
			r.future.clients[client] = &service{}
		}
		restart := actions.Last(func(m engine.Moment) bool { return m.Name == "restart" && m.Node == op.Client })
		r.future.clients[client].add(op, restart.At, r.end, o.settle)
	}
	return r.future
}

// add counts an operation of a client that last restarted at a time.
func (s *service) add(op sim.Op, restart, end, settle engine.Time) {
	if op.Succeeded() {
		s.slowest = max(s.slowest, op.ReturnAt-op.CallAt)
	}
	switch {
	case op.Open() && restart > op.CallAt:
		s.restarted = true
	case !op.Open() && op.ReturnAt <= end:
		if op.Succeeded() {
			s.waits = 0
		}
	case op.CallAt <= end+2*settle:
		s.all.add(op.Succeeded())
		s.waits = max(s.waits, end-op.CallAt)
		if _, waits := op.In.(engine.Waiter); waits && op.CallAt < end {
			s.queues = true
		}
		answered := !op.Open() && op.ReturnAt <= end+settle*3/2
		if op.CallAt <= end+settle && (answered || op.CallAt >= end) {
			s.soon.add(answered && op.Succeeded())
		}
	}
}

func (o *oracle) probe(w *sim.World) {
	commands, _ := os.ReadFile("testdata/probes/" + w.Protocol().Name + ".txt") // most sandboxes have a load instead
	for line := range strings.Lines(string(commands)) {
		words, err := engine.Words(strings.TrimSpace(line))
		if line[0] == '#' || err == nil && len(words) == 0 {
			continue
		}
		a, err := w.ParseAction(words)
		if err != nil {
			o.t.Fatalf("probe %q: %v", line, err)
		}
		_ = w.Apply(a) // the cluster may have fewer nodes
	}
}

// neglect says which clients fare much worse than they would without the faults.
type neglect struct {
	unserved []engine.NodeID // most of their requests fail or get no response
	late     []engine.NodeID // they are served, but have waited far too long at the card
	silent   []engine.NodeID // their load has stopped since they restarted
	failing  []engine.NodeID // more than a tenth of their next requests fail
	erratic  []engine.NodeID // that holds only over a longer time, so either verdict is defensible
}

func (n neglect) waiting() bool { return len(n.unserved)+len(n.late) > 0 }
func (n neglect) none() bool    { return !n.waiting() && len(n.failing)+len(n.erratic) == 0 }

// neglectIn compares a replay's clients with those of one that has only its loads.
func (o *oracle) neglectIn(r *replayed) neglect { return o.neglectAgainst(r, r.variant.kept&o.loads) }

func (o *oracle) neglectAgainst(r *replayed, kept moveSet) (n neglect) {
	if r.variant.kept == kept {
		return n
	}
	got, healthy := o.ahead(r), o.ahead(o.replay(variant{kept: kept, settings: r.variant.settings}))
	for _, id := range slices.Sorted(maps.Keys(got.clients)) {
		c, usual := got.clients[id], healthy.clients[id]
		switch {
		case usual == nil || usual.all.acked == 0 && usual.slowest == 0:
		case id == anyServer && usual.all.sent > 0 && usual.all.acked == 0: // as with a shutdown of a server that is down already
		case c.queues && got.servesAnother(id): // the lock has changed hands
		case c.all.sent == 0 && usual.all.acked > 1 && c.restarted:
			n.silent = append(n.silent, id)
		case !got.crashes && c.all.sent > 0 && 4*c.all.acked < max(1, min(usual.all.acked, 4*c.all.sent)) && (id != anyServer || c.all.acked == 0):
			n.unserved = append(n.unserved, id)
		case id != anyServer && c.waits > max(5*usual.slowest, o.settle/4):
			n.late = append(n.late, id)
		case id != anyServer && c.soon.worseThan(usual.soon):
			n.failing = append(n.failing, id)
		case c.all.worseThan(usual.all) && (id != anyServer || c.all.acked == 0):
			n.erratic = append(n.erratic, id)
		}
	}
	return n
}

// servesAnother reports whether some other client gets most of its requests acknowledged.
func (f *future) servesAnother(client engine.NodeID) bool {
	for id, c := range f.clients {
		if id != client && id != anyServer && !c.queues && 2*c.all.acked > c.all.sent {
			return true
		}
	}
	return false
}

func (r requests) worseThan(usual requests) bool {
	none := r.acked == 0 && (r.sent > 0 || usual.acked > 1)
	return usual.acked > 0 && (none || r.sent-r.acked > 2*(usual.sent-usual.acked)+1+r.sent/10)
}

// judgeService compares the verdict with the history, and with what clients get afterwards.
func (o *oracle) judgeService(card *outcome) []flaw {
	switch own := o.own(); {
	case card.Verdict == "good":
		return o.judgeGreen()
	case card.Label == notServed && o.serverRuns() && o.neglectIn(own).none() && o.neglectAgainst(own, 0).none():
		return flawed(falseAlarm, "the clients are served: %s", o.futureOf(own))
	case o.exact && card.Verdict == "degraded" && own.harm.worst() < 0 && o.onlyStopsClients() && o.with(0).answer.Verdict == engine.Good:
		acked := func(s *service) bool { return s.soon.acked > 0 }
		if o.neglectIn(own).none() && slices.ContainsFunc(slices.Collect(maps.Values(o.ahead(own).clients)), acked) {
			return flawed(falseAlarm, "only clients were stopped, and the others are served: %s", o.futureOf(own))
		}
	}
	return nil
}

func (o *oracle) serverRuns() bool {
	return slices.ContainsFunc(o.run.Head().Snapshot(nil).Members, func(m engine.Member) bool { return !m.Outside && !m.Down && !m.Paused })
}

func (o *oracle) judgeGreen() []flaw {
	own := o.own()
	switch n := o.neglectIn(own); {
	case own.harm.worst() >= 0:
		return flawed(falseGreen, "the run has harm: %v", own.harm)
	case !o.serverRuns():
		return flawed(falseGreen, "no server is running")
	case n.waiting(), len(n.silent) > 0, o.exact && len(n.failing) > 0:
		return flawed(falseGreen, "%s; without the faults, %s", o.futureOf(own), o.futureOf(o.with(o.loads)))
	}
	return nil
}

func (o *oracle) futureOf(r *replayed) string {
	var clauses []string
	clients := o.ahead(r).clients
	for _, id := range slices.Sorted(maps.Keys(clients)) {
		c, name := clients[id], id.String()
		if c.all.sent == 0 && !c.restarted {
			continue
		}
		if id == anyServer {
			name = "any server"
		}
		clauses = append(clauses, engine.Sprint("% has waited %, and gets % of % acknowledged", name, engine.Duration(c.waits), c.all.acked, c.all.sent))
	}
	return strings.Join(clauses, ", ")
}

// onlyStopsClients reports whether every click stops or starts a node that only sends requests.
func (o *oracle) onlyStopsClients() bool {
	other := func(line string) bool {
		words := strings.Fields(line)
		if !slices.Contains([]string{"crash", "pause", "restart", "resume"}, words[0]) {
			return true
		}
		id, _ := engine.ParseID(words[1])
		node, exists := o.run.Head().Node(id)
		return !exists || node.Role.Name != "client"
	}
	return len(o.moves) > 0 && o.movesThat(func(m clicktest.Move) bool { return slices.ContainsFunc(m.Lines, other) }) == 0
}
