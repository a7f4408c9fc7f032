package sim

import (
	"bytes"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// A listing is the moments of one kind in a trace, as far as that has been read.
type listing struct {
	read    EventID
	moments engine.Moments
	latest  map[engine.NodeID]int // of statuses: the index of each node's

	heard map[[2]engine.NodeID][]EventID // by receiver and sender; most events are here, so they get no moments
}

// A listingKey identifies a listing.
type listingKey struct {
	method string
	topic  string
	typ    int
}

// past implements [engine.Past].
type past struct {
	w     *World
	trace *Trace // nil if the run is not explained
	now   engine.Time
}

func (p *past) Present() engine.Moment { return engine.Moment{Event: int64(p.w.count), At: p.now} }

func (p *past) Called(id engine.OpID) engine.Moment {
	if id < 1 || int(id) > len(p.w.ops) {
		return engine.Moment{}
	}
	o := &p.w.ops[id-1]
	return engine.Moment{Event: int64(o.Call), At: o.CallAt, Node: o.Client}
}

func (p *past) Returned(id engine.OpID) engine.Moment {
	if id < 1 || int(id) > len(p.w.ops) || p.w.ops[id-1].Open() {
		return engine.Moment{}
	}
	o := &p.w.ops[id-1]
	return engine.Moment{Event: int64(o.Return), At: o.ReturnAt, Node: o.Client}
}

// list returns a listing up to the world's event. read adds the moments of one event that has not been read yet.
//
// read sees every event of the run, so it must not allocate for those that it skips. In a module without inlining, a loop over an
// iterator would move m to the heap at each call: such loops belong in functions of their own.
func (p *past) list(key listingKey, read func(l *listing, e *Event, m engine.Moment)) engine.Moments {
	t := p.trace
	if t == nil {
		return nil
	}
	l := t.listings[key]
	if l == nil {
		if t.listings == nil {
			t.listings = map[listingKey]*listing{}
		}
		l = &listing{latest: map[engine.NodeID]int{}}
		t.listings[key] = l
	}
	for l.read < p.w.count {
		l.read++
		e := t.Event(l.read)
		m := engine.Moment{Event: int64(l.read), At: e.At}
		if e.Node >= 0 {
			m.Node = p.w.global.IDs[e.Node]
		}
		read(l, e, m)
	}
	return l.moments.Before(engine.Moment{Event: int64(p.w.count) + 1})
}

func (p *past) Actions() engine.Moments {
	return p.list(listingKey{method: "actions"}, func(l *listing, e *Event, m engine.Moment) {
		if e.Kind == KindAction {
			l.addAction(m, string(p.trace.Bytes(e.Off, e.Len)))
		}
	})
}

// addAction adds the moment of an action's line.
func (l *listing) addAction(m engine.Moment, line string) {
	m.Text = line
	m.Name, _, _ = strings.Cut(line, " ")
	for word := range strings.FieldsSeq(line) {
		if id, err := engine.ParseID(word); err == nil {
			m.Node = id
			break
		}
	}
	l.moments = append(l.moments, m)
}

func (p *past) Statuses() engine.Moments {
	return p.list(listingKey{method: "statuses"}, func(l *listing, e *Event, m engine.Moment) {
		for i := range int(e.NEffects) {
			x := p.trace.Effect(e, i)
			if x.Kind != ShownStatus || x.Type < 0 {
				continue
			}
			m.Name, m.N = p.w.protocol.Statuses[x.Type].Name, int64(x.Lands)
			if at, ok := l.latest[m.Node]; !ok || l.moments[at].Name != m.Name || l.moments[at].N != m.N {
				l.latest[m.Node], l.moments = len(l.moments), append(l.moments, m)
			}
		}
	})
}

func (p *past) Handled(sample any) engine.Moments {
	typ := p.w.table.Index(sample)
	return p.list(listingKey{method: "handled", typ: typ}, func(l *listing, e *Event, m engine.Moment) {
		if typ >= 0 && int(e.Type) == typ && (e.Kind == KindRecv || e.Kind == KindTimer || e.Kind == KindCommand) {
			m.Peer, m.Value = e.From, p.value(e.Off, e.Len)
			l.moments = append(l.moments, m)
		}
	})
}

func (p *past) Sent(sample any) engine.Moments {
	typ := p.w.table.Index(sample)
	return p.list(listingKey{method: "sent", typ: typ}, func(l *listing, e *Event, m engine.Moment) {
		for i := range int(e.NEffects) {
			if x := p.trace.Effect(e, i); int(x.Type) == typ && (x.Kind == engine.Send || x.Kind == engine.SendUnsynced) {
				m.Peer, m.Value = x.To, p.value(x.Off, x.Len)
				l.moments = append(l.moments, m)
			}
		}
	})
}

func (p *past) Remembered(topic string) engine.Moments {
	word := []byte(topic)
	return p.list(listingKey{method: "remembered", topic: topic}, func(l *listing, e *Event, m engine.Moment) {
		if e.NotesLen == 0 {
			return
		}
		if notes := p.trace.Bytes(e.Notes, uint32(e.NotesLen)); bytes.Contains(notes, word) {
			l.addMemos(m, string(notes), topic)
		}
	})
}

// addMemos adds a moment for each of an event's notes that remembers a topic.
func (l *listing) addMemos(m engine.Moment, notes, topic string) {
	for line := range strings.Lines(notes) {
		var ok bool
		if m.Text, m.N, ok = engine.Memo(line, topic); ok {
			l.moments = append(l.moments, m)
		}
	}
}

func (p *past) Heard(node, peer engine.NodeID, before engine.Moment) engine.Moment {
	if p.trace == nil {
		return engine.Moment{}
	}
	key := listingKey{method: "heard"}
	p.list(key, (*listing).addHeard)
	l := p.trace.listings[key]
	events := l.heard[[2]engine.NodeID{node, peer}]
	n, _ := slices.BinarySearch(events, EventID(min(max(0, before.Event), int64(p.w.count)+1)))
	if n == 0 {
		return engine.Moment{}
	}
	e := p.trace.Event(events[n-1])
	return engine.Moment{Event: int64(events[n-1]), At: e.At, Node: node, Peer: peer, N: int64(e.Cause)}
}

func (l *listing) addHeard(e *Event, m engine.Moment) {
	if e.Kind != KindRecv {
		return
	}
	if l.heard == nil {
		l.heard = map[[2]engine.NodeID][]EventID{}
	}
	pair := [2]engine.NodeID{m.Node, e.From}
	l.heard[pair] = append(l.heard[pair], EventID(m.Event))
}

func (p *past) value(off, n uint32) any {
	v, _, err := p.w.table.Load(p.trace.Bytes(off, n))
	if err != nil {
		panic(err) // the same table wrote it
	}
	return v
}
