package engine

import (
	"slices"

	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/engine/say"
)

// An EffectKind says what one Effect is.
type EffectKind uint8

// What a step can do, and what actions do to messages that are on their way (from FateHeld on; the kernel's own).
const (
	Send EffectKind = iota + 1
	SendUnsynced
	SetTimer
	CancelTimer
	Persist
	Append
	Truncate
	DropFirst
	Invoke
	Return
	Observe
	FateHeld
	FateReleased
	FateDropped
	FateDuplicated
	FateDelayed
)

// An Effect is one thing that a step wants done, as the kernel sees it.
type Effect struct {
	Kind     EffectKind
	Ordered  bool   // SendUnsynced: earlier steps' writes come first
	Type     int16  // the body's number in the table of declared types
	To       NodeID // Send
	Op       OpID   // Return
	Off, Len uint32 // where the body's canonical bytes lie in the Out's buffer; Truncate and DropFirst: Off records
	Body     any
	Key      string // the scope of a message or timer; scope and key of a disk write
	After    Dist   // SetTimer
	Work     bool   // and it is work, which takes longer on a slow machine
	AtOnce   bool   // Observe: it does not wait for the disk
}

// Out collects what a step wants done. It is the kernel's, reused for the next step, and must not be kept.
//
// The rule of order: a step's writes are one atomic batch (one fsync). Nothing that the step sends, returns or observes
// leaves before that batch and every earlier batch of the node is durable; the order of calls within a step does not
// matter to that. Where a protocol trusts in the page cache (Assumptions.PageCache), nothing waits.
type Out struct {
	effects []Effect
	buf     []byte
	facts   []byte // bytes of what is observed, apart: an observed run is the same run
	notes   []byte
	rand    Rand
	explain bool
	observe bool
	script  *Choices
	picks   []int // what the next choices come to
	table   *canon.Table
	scope   string
	stayed  bool
	quiet   bool // notes are asides
	budget  Budget
	rename  func(NodeID) NodeID // for the nodes that a guest's notes mention

	discarded bool
	deciding  *deciding // nil while the protocol decides everything
}

// Send sends m, a value of a declared message type, which nobody may change from now on.
func (o *Out) Send(to NodeID, m any) { o.send(Send, to, m) }

// SendUnsynced sends m at once, whatever is still on its way to the disk (for leaders that write in parallel with their
// followers).
func (o *Out) SendUnsynced(to NodeID, m any) { o.send(SendUnsynced, to, m) }

// SendWhileWriting sends m while this step's own writes are on their way to the disk, once all earlier ones are there (for
// candidates that ask for votes while they write down their own).
func (o *Out) SendWhileWriting(to NodeID, m any) {
	o.send(SendUnsynced, to, m)
	o.effects[len(o.effects)-1].Ordered = true
}

func (o *Out) send(k EffectKind, to NodeID, m any) {
	e := o.add(k)
	e.To = to
	o.encode(e, m)
}

// Broadcast sends m to each of to; it is encoded once.
func (o *Out) Broadcast(to []NodeID, m any) {
	if len(to) == 0 {
		return
	}
	o.Send(to[0], m)
	first := o.effects[len(o.effects)-1]
	for _, id := range to[1:] {
		first.To = id
		*o.add(Send) = first
	}
}

// SetTimer arms t, replacing an armed timer that is equal to it. t is comparable; its identity is its value: resend{tx}
// and resend{ty} are two timers. It fires once, after that long on the node's own clock.
func (o *Out) SetTimer(t any, after Duration) { o.SetTimerIn(t, Exactly(after)) }

// SetTimerIn arms t; the kernel draws how long from the node's stream. In a search durations mean nothing, but for
// timers that fall due there (Exploration.Due).
func (o *Out) SetTimerIn(t any, after Dist) {
	e := o.add(SetTimer)
	e.After = after
	o.encode(e, t)
}

// Work arms t as SetTimerIn does, for what the node's machine is busy with until then, and not for what it waits for: on a slow machine
// it takes longer, while the node's clock is as right as ever.
func (o *Out) Work(t any, takes Dist) {
	o.SetTimerIn(t, takes)
	o.effects[len(o.effects)-1].Work = true
}

// CancelTimer disarms t if it is armed.
func (o *Out) CancelTimer(t any) { o.encode(o.add(CancelTimer), t) }

// Persist writes v, any plain value or a pointer to one, under key, over what was there. v is encoded at once.
func (o *Out) Persist(key string, v any) { o.write(Persist, key, v) }

// Append adds one record, any plain value or a pointer to one, to the end of a log. v is encoded at once.
func (o *Out) Append(log string, v any) { o.write(Append, log, v) }

func (o *Out) write(k EffectKind, key string, v any) {
	e := o.add(k)
	at := len(o.buf)
	o.buf = o.table.AppendAny(o.buf, v)
	e.Key, e.Off, e.Len = o.scoped(key), uint32(at), uint32(len(o.buf)-at)
}

// Truncate keeps the first n records of a log.
func (o *Out) Truncate(log string, n int) { o.cut(Truncate, log, n) }

// DropFirst forgets the first n records of a log (compaction).
func (o *Out) DropFirst(log string, n int) { o.cut(DropFirst, log, n) }

func (o *Out) cut(k EffectKind, log string, n int) {
	e := o.add(k)
	e.Key, e.Off = o.scoped(log), uint32(max(n, 0))
}

// scoped is a key as the disk has it: that of an embedded engine stands behind its scope.
func (o *Out) scoped(key string) string {
	if o.scope == "" {
		return key
	}
	return o.scope + key
}

// Invoke opens a client operation that the node begins by itself (a closed loop). A client has one open at a time; Return
// with op 0 closes it.
func (o *Out) Invoke(op any) { o.encode(o.add(Invoke), op) }

// Return closes a client operation with its result; op 0 is the client's own open one.
func (o *Out) Return(op OpID, result any) {
	e := o.add(Return)
	e.Op = op
	o.encode(e, result)
}

// Observe reports a fact to the monitors. It leaves like a message, so it is never ahead of the disk. Facts are no part of
// the run: where nothing is judged, they are not even kept.
func (o *Out) Observe(fact any) {
	if !o.observe {
		return
	}
	e := o.add(Observe)
	at := len(o.facts)
	var t int
	o.facts, t = o.table.Append(o.facts, fact)
	e.Body, e.Off, e.Len, e.Type, e.Key = fact, uint32(at), uint32(len(o.facts)-at), int16(t), o.scope
}

// ObserveUnsynced reports a fact at once, whatever is still on its way to the disk. It is for a fact that excuses what is being written:
// a crash may leave the write on the disk, and would take a fact that waits.
func (o *Out) ObserveUnsynced(fact any) {
	if o.Observe(fact); o.observe {
		o.effects[len(o.effects)-1].AtOnce = true
	}
}

// Observes tells whether facts are kept, for an engine whose facts take work to find. It must change nothing else.
func (o *Out) Observes() bool { return o.observe }

// Stays says that the step has left everything as it was that a brief picture, a span or an invariant reads of the node. A run
// then neither looks nor judges anew, which is half the work of a step that only counts a tick.
func (o *Out) Stays() { o.stayed = true }

// Draw draws how long something is to last, for a step that needs to know it, as where a pause depends on the one before it. In a
// search, in which durations mean nothing, it is the median. So only durations may follow from it: what else is left to chance is
// for Choose.
func (o *Out) Draw(d Dist) Duration {
	if o.script != nil {
		return d.Median()
	}
	return d.Draw(&o.rand)
}

// Choose picks one of 0 … n−1: drawn in a run, every one of them in a search.
func (o *Out) Choose(n int) int { return o.choose(n, 1) }

// ChooseExtreme is [Out.Choose] for more options than a search can afford. A search tries only the first and the last, and is then not
// exhaustive.
func (o *Out) ChooseExtreme(n int) int { return o.choose(n, max(n-1, 1)) }

// choose is Choose in a search that tries every so many options.
func (o *Out) choose(n, every int) int {
	if len(o.picks) > 0 {
		p := o.picks[0]
		if o.picks = o.picks[1:]; p < n {
			return p
		}
	}
	c := o.script
	if c == nil {
		return o.rand.IntN(n)
	}
	if c.at == len(c.pick) {
		c.pick, c.arity = append(c.pick, 0), append(c.arity, arity{n, every})
		c.sampled = c.sampled || every > 1
	}
	c.at++
	return c.pick[c.at-1]
}

// In steps an embedded engine; its messages, timers, facts and keys bear the scope, behind the scopes of the engines around
// it. An input that is meant for it arrives at the node so that Input.For tells; of a Start's disk it reads what was written
// in its scope.
//
//	switch {
//	case in.For("raft/"):
//		out.In("raft/", n.raft, in)
func (o *Out) In(scope string, sub Node, in Input) {
	was := o.scope
	o.scope = was + scope
	if !in.For(scope) { // the engine around it gives it something of its own
		in.Scope = scope
	}
	in.Scope = in.Scope[len(scope):]
	if start, ok := in.Event.(Start); ok {
		if start.Disk == nil { // it begins within a life of the node
			start.Disk = NewDisk(o.table)
		}
		start.Disk = start.Disk.under(scope)
		in.Event = start
	}
	sub.Step(in, o)
	o.scope, o.stayed = was, false
}

// Quietly is In for an engine that the one around it speaks for: what it notes is an aside.
func (o *Out) Quietly(scope string, sub Node, in Input) {
	was := o.quiet
	o.quiet = true
	o.In(scope, sub, in)
	o.quiet = was
}

// What one step may want. More is an engine that has run away: it panics, before the memory is gone, and the kernel makes
// a violation of that.
const (
	effectsMax = 1<<16 - 8
	bytesMax   = 64 << 20
	notesMax   = 1<<16 - 1 // bytes; what is said beyond is dropped
)

func (o *Out) add(k EffectKind) *Effect {
	n := len(o.effects)
	if n >= effectsMax || len(o.buf) > bytesMax {
		panic(say.Sprintf("a step produced more than %d effects or wrote more than %d bytes", effectsMax, bytesMax))
	}
	if n < cap(o.effects) {
		o.effects = o.effects[:n+1]
	} else {
		o.effects = append(o.effects, Effect{})
	}
	e := &o.effects[n]
	e.Kind = k
	return e
}

func (o *Out) encode(e *Effect, v any) {
	at := len(o.buf)
	var t int
	o.buf, t = o.table.Append(o.buf, v)
	e.Body, e.Off, e.Len, e.Type = v, uint32(at), uint32(len(o.buf)-at), int16(t)
	e.Key = o.scope
}

// Choices is a search's script of what Choose answers. The zero value answers 0 to everything; Next moves on.
type Choices struct {
	pick    []int
	arity   []arity
	at      int
	sampled bool
}

// An arity is how many options a choice has, and the distance between those that are tried.
type arity struct{ options, every int }

// Sampled reports whether a choice has had options that the script leaves out.
func (c *Choices) Sampled() bool { return c.sampled }

// Picks are what the script has answered since it began or moved on.
func (c *Choices) Picks() []int { return slices.Clone(c.pick[:c.at]) }

// Next moves on to the next script, as an odometer does; false when all have been.
func (c *Choices) Next() bool {
	for c.at = 0; len(c.pick) > 0; {
		last := len(c.pick) - 1
		if c.pick[last] += c.arity[last].every; c.pick[last] < c.arity[last].options {
			return true
		}
		c.pick, c.arity = c.pick[:last], c.arity[:last]
	}
	return false
}

// The kernel's side of an Out.

// NewOut makes an Out for nodes whose types are in t. explain: notes are kept.
func NewOut(t *canon.Table, explain bool) *Out { return &Out{table: t, explain: explain} }

// Begin empties o for the next step, which draws from r, or is answered by script when that is not nil.
func (o *Out) Begin(r Rand, script *Choices) {
	clear(o.effects) // bodies must not outlive their step
	o.effects, o.buf, o.facts, o.notes, o.scope = o.effects[:0], o.buf[:0], o.facts[:0], o.notes[:0], ""
	o.quiet, o.rename, o.discarded, o.deciding = false, nil, false, nil
	o.rand, o.script, o.picks, o.stayed = r, script, nil, false
}

// Dictate settles what the next choices come to, until the next Begin; those beyond are drawn.
func (o *Out) Dictate(picks []int) { o.picks = picks }

// Dictated is what is left of that.
func (o *Out) Dictated() []int { return o.picks }

// KeepFacts says whether what is observed is kept; it is not at first.
func (o *Out) KeepFacts(on bool) { o.observe = on }

// Facts are the canonical bytes of what was observed; valid until Begin.
func (o *Out) Facts() []byte { return o.facts }

// Stayed tells whether the step has said that it Stays.
func (o *Out) Stayed() bool { return o.stayed }

// Effects are what the step wants done, in the order in which it said so; valid until Begin.
func (o *Out) Effects() []Effect { return o.effects }

// Bytes are the canonical bytes of all bodies but facts; valid until Begin.
func (o *Out) Bytes() []byte { return o.buf }

// Notes are the step's sentences, each ended by a newline; valid until Begin. They are kept apart from all else, so that
// an explained run is the same run.
func (o *Out) Notes() []byte { return o.notes }

// Rand is the stream as the step has left it.
func (o *Out) Rand() Rand { return o.rand }
