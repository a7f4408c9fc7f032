package engine

import (
	"sort"
	"strconv"
	"strings"
)

// A Moment is an earlier event of a run. The zero value stands for one that has not happened.
type Moment struct {
	Event int64 // its number in the run, from 1
	At    Time
	Node  NodeID // where it happened, if at one node

	// The methods of [Past] say which of these they set.
	Peer  NodeID
	Name  string
	Text  string
	N     int64
	Value any
}

// Happened reports whether m is an event, and not the zero value.
func (m Moment) Happened() bool { return m.Event != 0 }

// Moments are in the order of their events. They are shared, and must not be changed.
type Moments []Moment

// Past gives access to a run's events up to a [Snapshot], so that a node needs no state for what only the page shows. Each list is
// built once and extended as the run grows, so asking for it is cheap; ranging over a long one in every frame is not.
//
// The lists are empty in a run that is not explained, and for a part of a system. An [Incident] must not rely on them.
type Past interface {
	// Present returns the snapshot's own event.
	Present() Moment
	// Called and Returned return the events at which an operation began and ended.
	Called(op OpID) Moment
	Returned(op OpID) Moment

	// Actions returns the actions, including those that an earlier one scheduled, such as the end of a pause. Name is the verb, Text the
	// whole line, and Node the first node that it names.
	Actions() Moments
	// Statuses returns the changes of a node's status or epoch. Name is the status, and N the epoch. A crash is not a change.
	Statuses() Moments
	// Handled returns the steps whose input was a message, timer or command of the sample's type. Value is the input, and Peer its sender.
	Handled(sample any) Moments
	// Sent returns the messages of the sample's type that were sent. Value is the message, and Peer its receiver.
	Sent(sample any) Moments
	// Remembered returns the calls of [Out.Remember] with a topic, with their Text and N.
	Remembered(topic string) Moments
	// Heard returns the last step before a moment in which a node handled a message from a peer. N is the event that sent the message.
	Heard(node, peer NodeID, before Moment) Moment
}

// NoPast is the past of a snapshot for which no events are known.
type NoPast struct{}

func (NoPast) Present() Moment           { return Moment{} }
func (NoPast) Called(OpID) Moment        { return Moment{} }
func (NoPast) Returned(OpID) Moment      { return Moment{} }
func (NoPast) Actions() Moments          { return nil }
func (NoPast) Statuses() Moments         { return nil }
func (NoPast) Handled(any) Moments       { return nil }
func (NoPast) Sent(any) Moments          { return nil }
func (NoPast) Remembered(string) Moments { return nil }

// Heard returns the zero Moment.
func (NoPast) Heard(_, _ NodeID, _ Moment) Moment { return Moment{} }

// First returns the first moment that matches. A nil match accepts any.
func (ms Moments) First(match func(Moment) bool) Moment {
	for _, m := range ms {
		if match == nil || match(m) {
			return m
		}
	}
	return Moment{}
}

// Last returns the last moment that matches. A nil match accepts any.
func (ms Moments) Last(match func(Moment) bool) Moment {
	for i := len(ms) - 1; i >= 0; i-- {
		if match == nil || match(ms[i]) {
			return ms[i]
		}
	}
	return Moment{}
}

// From returns the moments at or after m. If m has not happened, that is all of them.
func (ms Moments) From(m Moment) Moments { return ms[ms.search(m.Event):] }

// Before returns the moments before m. If m has not happened, that is none.
func (ms Moments) Before(m Moment) Moments {
	i := ms.search(m.Event)
	return ms[:i:i]
}

func (ms Moments) search(event int64) int {
	return sort.Search(len(ms), func(i int) bool { return ms[i].Event >= event })
}

// Is matches the moments that have one of these names, such as "crash" among actions or "leader" among statuses.
func Is(names ...string) func(Moment) bool {
	return func(m Moment) bool {
		for _, name := range names {
			if m.Name == name {
				return true
			}
		}
		return false
	}
}

// IsFault matches the actions that harm a node or the network. An action that changes a speed, a clock or a link counts even if it
// restores it. Other actions can do as much harm, so this may choose a sentence's words, but never a verdict, a number or a cause.
func IsFault(m Moment) bool {
	return Is("crash", "lose", "pause", "partition", "isolate", "cut", "slow", "skew", "link", "remove", "drop", "hold", "delay", "duplicate")(m)
}

// IsRepair matches the actions that end a fault.
func IsRepair(m Moment) bool { return Is("restart", "resume", "heal", "release")(m) }

// memoMark begins a remembered fact among a step's notes. It starts like a chapter title, so whatever shows notes leaves it out.
const memoMark = chapterMark + "§"

// Remember records a fact about this step for [Past.Remembered]: a text, such as a transaction's name, and a number. topic is one word.
// Like a note, it is no part of the run's hash or of the node's state, and costs nothing in a run that is not explained.
func (o *Out) Remember(topic, text string, n int64) {
	if o.explain && !o.quiet && len(o.notes) < notesMax {
		o.notes = append(append(append(o.notes, memoMark...), topic...), ' ')
		o.notes = append(strconv.AppendInt(o.notes, n, 10), ' ')
		o.notes = append(appendPlain(o.notes, text), '\n')
	}
}

// Memo parses one line of a step's notes. ok is false unless [Out.Remember] wrote it with this topic.
func Memo(line, topic string) (text string, n int64, ok bool) {
	if line, ok = strings.CutPrefix(line, memoMark); ok {
		line, ok = strings.CutPrefix(line, topic+" ")
	}
	if !ok {
		return "", 0, false
	}
	number, text, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
	n, _ = strconv.ParseInt(number, 10, 64)
	return text, n, true
}
