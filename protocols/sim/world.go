package sim

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/engine/say"
)

// An EventID numbers the events of a run from 1. Zero is no event.
type EventID uint32

// Options are all that a run depends on, besides its protocol and its actions.
type Options struct {
	Seed     uint64
	Counts   map[byte]int // nodes of each letter; a letter that is not named has its roles' defaults
	Params   any          // of the protocol's type; nil: its defaults
	Settings Settings
	Presets  []Preset
	Regions  []Region
	Manual   bool // all nodes of the cluster are driven by hand from the start

	// These change what is written down, not the run.
	Check   bool // invariants and monitors are judged after each step, and whether messages arrive as they were sent
	Explain bool // notes are kept
	Watch   bool // changes of status, epoch and flags are written into the trace
	NoTrace bool
	NoFirm  bool // no goal is asked that speaks of what nodes keep: their firm states need not be known
}

// A World is one run at one moment. It is used by one goroutine at a time.
type World struct {
	protocol *engine.Protocol
	options  Options
	table    *canon.Table
	mutable  []bool // by number of a declared type; never changed
	params   any
	settings Settings
	chance   uint64 // from which all streams follow: the seed, until a Reseed

	now     engine.Time
	moment  int // what the queue has let happen at now, silent things included
	count   EventID
	acted   int         // actions applied
	actedAt engine.Time // when the last of them was
	ticks   int         // things taken from the queue; not all are events
	hash    uint64

	queue queue
	nodes []node
	slots map[engine.NodeID]int32
	fast  [128][]int32 // slots by letter and number, for ids without gaps

	net     network
	regions regions
	loads   []source
	faults  []fault
	because EventID // of what happens by itself, and is an action otherwise
	ops     []Op
	kinds   map[string]int

	tallies []*tally // what measures that were asked for know of operations

	hangsUp int32 // whose process ends in the event at hand, as a position from 1; 0 for nobody's
	silent  bool  // and nobody is to hear of it

	answers int // operations that were answered so far
	hearing hearing
	losses  losses
	exited  []engine.Incarnation // for the audit; never changed in place

	global   engine.Global
	ground   engine.Global // what Firm gives
	firmest  engine.Time   // no disk has something to write after that
	watchers []Watcher
	trackers []tracker
	waivers  []string // by invariant, then by monitor: the setting or choice under which it is not guaranteed; never changed in place
	lapses   []Lapse  // never changed in place

	overruled []Decide // never changed in place

	unpromised bool // linearizability was not guaranteed under earlier parameters

	ending  *Ending
	stats   Stats
	written int // bytes that nodes have written into their steps' buffers

	stateBytes int     // the estimated size of all node state
	measuredAt EventID // when it was estimated

	trace   *Trace
	past    *Trace // of a moment that is only looked at: what its recording has written down, this moment and later ones
	effect  Effect // of a world without a trace: the one at hand
	out     *engine.Out
	view    engine.Glancer
	blobs   []byte
	scratch []byte
	hooks   *Hooks
	tape    director // nil unless the run is a recording of real code
}

// Stats count messages over the whole run.
type Stats struct{ Sent, Delivered, Lost int }

// Hooks let the conformance suite watch each step. sent are the bytes of the message as it was sent, nil without a trace.
type Hooks struct {
	Before func(slot int, in engine.Input, n engine.Node, r engine.Rand, sent []byte)
	After  func(slot int, in engine.Input, n engine.Node, out *engine.Out)

	// Ask, if set, makes the decisions that no action has settled. It is called between Before and After, and returns an option.
	Ask func(q *engine.Question) string
}

// New makes a world at time 0, with all nodes started. It fails when the protocol's declaration is wrong, or counts,
// parameters or settings are out of their bounds.
func New(p *engine.Protocol, o Options) (*World, error) {
	t, err := NewTemplate(p, o)
	if err != nil {
		return nil, err
	}
	return t.Begin(o.Seed)
}

type member struct {
	id   engine.NodeID
	role *engine.Role
}

// members lists all nodes by role, in the order in which roles are declared.
func members(p *engine.Protocol, o Options) ([]member, error) {
	left := map[byte]int{}
	for i := range p.Roles {
		left[p.Roles[i].Letter] += p.Roles[i].Default
	}
	for letter, n := range o.Counts { // order: writes to different keys
		if _, ok := left[letter]; !ok {
			return nil, say.Errorf("sim: %s has no role with the letter %c", p.Name, letter)
		}
		left[letter] = n
	}
	var ms []member
	next := map[byte]int{}
	for i := range p.Roles {
		r := &p.Roles[i]
		n := min(r.Default, left[r.Letter])
		if lastOfLetter(p, i) {
			n = left[r.Letter]
		}
		if n < r.Min || n > r.Max {
			noun := "nodes"
			if r.Max == 1 {
				noun = "node"
			}
			return nil, say.Errorf("%s needs %s %s with role %s, not %d", p.Name, engine.HowMany(r.Min, r.Max), noun, r.Name, n)
		}
		left[r.Letter] -= n
		for range n {
			next[r.Letter]++
			ms = append(ms, member{engine.ID(r.Letter, next[r.Letter]), r})
		}
	}
	if len(ms) > o.Settings.NodesMax {
		return nil, say.Errorf("sim: expected at most %d nodes, not %d", o.Settings.NodesMax, len(ms))
	}
	return ms, nil
}

func lastOfLetter(p *engine.Protocol, i int) bool {
	for _, r := range p.Roles[i+1:] {
		if r.Letter == p.Roles[i].Letter {
			return false
		}
	}
	return true
}

// Protocol is what runs.
func (w *World) Protocol() *engine.Protocol { return w.protocol }

// Params are the protocol's parameters as they are now.
func (w *World) Params() any { return w.params }

// Settings are the world's parameters as they are now.
func (w *World) Settings() Settings { return w.settings }

// Now is the virtual time.
func (w *World) Now() engine.Time { return w.now }

// Position is where an action would be put now.
func (w *World) Position() Position { return Position{w.now, w.moment} }

// Count is the number of events so far.
func (w *World) Count() EventID { return w.count }

// Actions is how many actions have been applied.
func (w *World) Actions() int { return w.acted }

// Checks tells whether invariants and monitors are judged.
func (w *World) Checks() bool { return w.options.Check }

// Stats count messages so far.
func (w *World) Stats() Stats { return w.stats }

// Trace is what has been written down; nil for a world without one.
func (w *World) Trace() *Trace { return w.trace }

// Past is what an explained run has written down: its events up to Count are those of this world, and there may be more. nil where
// nothing was written down, or not why.
func (w *World) Past() *Trace {
	switch {
	case w.past != nil:
		return w.past
	case w.options.Explain:
		return w.trace
	}
	return nil
}

// Table has the codecs of the protocol's declared types.
func (w *World) Table() *canon.Table { return w.table }

// Global is the state of all nodes now.
func (w *World) Global() *engine.Global { return &w.global }

// Hook lets h watch each step from now on.
func (w *World) Hook(h *Hooks) { w.hooks = h }

// Next runs one event; false when there is none before or at until, or the run has ended.
func (w *World) Next(until engine.Time) bool {
	for {
		happened, more := w.tick(until)
		if happened || !more {
			return happened
		}
	}
}

// tick lets one item of the queue happen. happened: it was an event; without one (a timer becomes due at a paused node)
// more tells whether it is worth going on.
func (w *World) tick(until engine.Time) (happened, more bool) {
	at, ok := w.queue.peek()
	if !ok || at > until || w.ending != nil {
		return false, false
	}
	if at > w.settings.Time {
		w.end(LimitTime, w.count)
		return false, false
	}
	idx := w.queue.pop()
	it := &w.queue.items[idx] // read only: if the slab grows meanwhile, this is the old copy
	if at > w.now {
		w.trackSyncs(at)
		w.now, w.moment = at, 0
	}
	if it.kind != itemRelease || it.effect != engine.Observe { // a fact is no part of the run
		w.moment++
		w.ticks++
	}
	happened = w.dispatch(it)
	w.queue.release(idx)
	w.checkFinal()
	w.limit()
	w.yield()
	return happened, true
}

// Run runs all events up to until, that moment included, and moves the time there.
func (w *World) Run(until engine.Time) {
	for w.Next(until) {
	}
	w.reach(until)
}

// RunTo runs all events before a position, and moves the time there.
func (w *World) RunTo(p Position) {
	for !w.due(p) {
		if _, more := w.tick(p.At); !more {
			break
		}
	}
	w.reach(p.At)
}

// StepTo lets the next thing before a position happen; when there is none it moves the time there, and answers false.
func (w *World) StepTo(p Position) bool {
	if !w.due(p) {
		if _, more := w.tick(p.At); more {
			return true
		}
	}
	w.reach(p.At)
	return false
}

// due tells whether a position has come: nothing happens before it.
func (w *World) due(p Position) bool {
	at, ok := w.queue.peek()
	return !ok || at > p.At || at == p.At && w.placeAt(p.At) >= p.Place
}

func (w *World) placeAt(t engine.Time) int {
	if t > w.now {
		return 0
	}
	return w.moment
}

func (w *World) reach(t engine.Time) {
	if w.ending == nil && t > w.now {
		if t > w.settings.Time {
			w.end(LimitTime, w.count)
			return
		}
		w.trackSyncs(t)
		w.now, w.moment = t, 0
		w.track()
	}
}

// Idle tells whether nothing more can happen by itself.
func (w *World) Idle() bool {
	_, ok := w.queue.peek()
	return !ok
}

// dispatch lets one item of the queue happen; false when nothing came of it.
func (w *World) dispatch(it *item) bool {
	if w.tape != nil {
		w.tape.play(w, it)
		return true
	}
	n := &w.nodes[it.slot]
	switch it.kind {
	case itemDeliver:
		return w.arrive(it)
	case itemTimer:
		t := n.timers.find(it.timer(), it.sum)
		if n.paused || n.manual {
			n.timers.list[t].waits = true
			w.await(n, *it)
			return false
		}
		n.timers.remove(t)
		w.step(it.slot, KindTimer, it, &engine.Input{Event: it.body, From: n.id, Scope: it.scope})
	case itemRetransmit:
		return w.retransmit(it)
	case itemRelease:
		return w.surface(it)
	case itemCommand:
		return w.queuedCommand(it)
	case itemSource:
		return w.arrival(it)
	case itemFault:
		return w.injectFault(it)
	case itemResume:
		return w.resumeDue(it)
	case itemPatience:
		return w.impatient(it)
	}
	return true
}
