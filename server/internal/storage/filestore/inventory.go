package filestore

import (
	"errors"
	"os"
	"slices"
	"sync"

	"github.com/nats-io/nats-server/v2/server"
	"github.com/nats-io/nats-server/v2/server/stree"
)

// copyMax is the size of the largest document of which the inventory keeps a copy, in bytes.
const copyMax = 2 << 10

// An Inventory is a second account of what the streams contain: the length of each log, the revision of each document with a copy of the
// small ones, and what was purged. With it, a repair can tell exactly what is missing, and put the copies back.
//
// Invariant: it never lists more than the streams should have. A write is recorded after NATS has synced it, and a purge is recorded and
// synced before NATS starts it. So writes need no sync here, and an inventory that is behind, damaged or missing destroys nothing.
type Inventory struct {
	mu      sync.Mutex
	streams map[string]*listing

	path     string
	file     *os.File // nil unless it is open for appending
	appended int      // lines since the file was last rewritten
	behind   bool     // a line could not be appended
}

// A listing is the inventory of one stream.
type listing struct {
	Stream
	entries stree.SubjectTree[entry]
	purges  []entry // in the order of their sequences, apart from those of earlier runs, which come first
}

// An entry is the state of one subject, or a purge.
type entry struct {
	Stream  string `json:"stream"`
	Subject string `json:"subject"` // a filter, for a purge
	Seq     uint64 `json:"seq"`     // of the last message, or the last one that a purge covers
	Purge   bool   `json:"purge,omitempty"`
	Count   int    `json:"count,omitempty"`   // messages in a log
	Copy    []byte `json:"copy,omitzero"`     // a document's value; nil if it is too large
	Deleted bool   `json:"deleted,omitempty"` // the document is a deletion marker
	Lost    bool   `json:"lost,omitempty"`    // until the document is written again, or the log is purged
}

func newInventory(streams []Stream) *Inventory {
	v := &Inventory{streams: map[string]*listing{}}
	for _, s := range streams {
		v.streams[s.Name] = &listing{Stream: s}
	}
	return v
}

func (l *listing) find(subject string) entry {
	if e, ok := l.entries.Find([]byte(subject)); ok {
		return *e
	}
	return entry{Stream: l.Name, Subject: subject}
}

func (l *listing) matching(filter string) (found []entry) {
	l.entries.Match([]byte(filter), func(_ []byte, e *entry) { found = append(found, *e) })
	return found
}

func (l *listing) apply(e entry) {
	if !e.Purge {
		l.entries.Insert([]byte(e.Subject), e)
		return
	}
	l.purges = append(l.purges, e)
	for _, covered := range l.matching(e.Subject) {
		if covered.Seq <= e.Seq {
			l.entries.Delete([]byte(covered.Subject))
			continue
		}
		covered.Count = min(covered.Count, 1) // only its last message is known to remain
		l.apply(covered)
	}
}

// overtaken reports whether a message was purged before its write could be recorded.
func (l *listing) overtaken(subject string, seq uint64) bool {
	for _, purge := range slices.Backward(l.purges) {
		if purge.Seq < seq {
			break
		}
		if server.SubjectMatchesFilter(subject, purge.Subject) {
			return true
		}
	}
	return false
}

func copyOf(data []byte) []byte {
	if len(data) > copyMax {
		return nil
	}
	return append([]byte{}, data...)
}

// Stored records a message that NATS has acknowledged. Call it at most once per message, and in order for one document.
func (v *Inventory) Stored(stream, subject string, seq uint64, data []byte, deleted bool) error {
	v.mu.Lock()
	defer v.mu.Unlock()
	l := v.streams[stream]
	if !l.Lists(subject) || l.overtaken(subject, seq) {
		return nil
	}
	e := l.find(subject)
	if seq <= e.Seq { // it may have been counted when the store restarted
		return nil
	}
	e.Seq = seq
	if l.Documents {
		e.Copy, e.Deleted, e.Lost = copyOf(data), deleted, false
	} else {
		e.Count++
	}
	l.apply(e)
	return v.append(e)
}

// Purging records that the messages that match a filter are about to be purged, up to and including a sequence.
func (v *Inventory) Purging(stream, filter string, seq uint64) error {
	v.mu.Lock()
	l := v.streams[stream]
	if !l.Lists(filter) {
		v.mu.Unlock()
		return nil
	}
	e := entry{Stream: stream, Subject: filter, Seq: seq, Purge: true}
	l.apply(e)
	err := v.append(e)
	file := v.file
	v.mu.Unlock()
	if err != nil {
		return err
	}
	if err := file.Sync(); !errors.Is(err, os.ErrClosed) { // a file that has just been rewritten is synced
		return err
	}
	return nil
}

// Expects reports whether a stream should have a message that matches a filter.
func (v *Inventory) Expects(stream, filter string) bool {
	return v.any(stream, filter, func(e entry) bool { return !e.Lost })
}

// Length returns how many messages a log should have at least.
func (v *Inventory) Length(stream, subject string) int {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.streams[stream].find(subject).Count
}

// Lost reports whether a stream has lost a message that matches a filter.
func (v *Inventory) Lost(stream, filter string) bool {
	return v.any(stream, filter, func(e entry) bool { return e.Lost })
}

func (v *Inventory) any(stream, filter string, holds func(entry) bool) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	return slices.ContainsFunc(v.streams[stream].matching(filter), holds)
}
