package inspect

import (
	"reflect"
	"slices"
	"sync"
	"unsafe"

	"quorumlab/protocols/gotest/internal/guest/event"
)

// A Layout says where a type of Raft keeps its state, and how it counts.
type Layout struct {
	term, vote, commit, base, log field
	entry                         entryLayout
	mutexes                       []field

	// What a new Raft holds shows its conventions.
	dummies     int // entries before the first real one
	initialBase int
	Shift       int // 1 if it counts entries from 0, so that this must be added to its indexes
}

// NewLayout examines a Raft that has no state yet.
func NewLayout(raft reflect.Value) *Layout {
	fields := candidates(raft.Type())
	l := &Layout{term: termNames.find(fields, isInt), vote: voteNames.find(fields, isInt), commit: commitNames.find(fields, isInt),
		base: baseNames.find(fields, isInt)}
	l.log, l.entry = findLog(fields)
	for _, c := range fields {
		if t := indirect(c.typ); t == reflect.TypeFor[sync.Mutex]() || t == reflect.TypeFor[sync.RWMutex]() {
			l.mutexes = append(l.mutexes, c.field)
		}
	}
	l.dummies, l.initialBase = length(l.log.of(raft)), l.base.int(raft)
	if l.dummies == 0 && l.commit.int(raft) == -1 {
		l.Shift = 1
	}
	return l
}

func length(log reflect.Value) int {
	if !log.IsValid() {
		return 0
	}
	return log.Len()
}

// Mutexes returns the addresses of a Raft's mutexes. An RWMutex begins with a Mutex.
func (l *Layout) Mutexes(raft reflect.Value) (addresses []unsafe.Pointer) {
	for _, f := range l.mutexes {
		if mutex := f.of(raft); mutex.IsValid() {
			addresses = append(addresses, mutex.Addr().UnsafePointer())
		}
	}
	return addresses
}

// first returns the index of the first real entry of a log, or of the next one if it has none.
func (l *Layout) first(raft, log reflect.Value) int {
	if n := length(log); n > 0 {
		if last := l.entry.index.int(log.Index(n - 1)); last > 0 {
			return last + l.Shift + 1 - (n - l.dummies)
		}
	}
	return 1 + l.base.int(raft) - l.initialBase
}

// End returns a Raft's numbers, and the last entry of its log as if it were the only one.
func (l *Layout) End(raft reflect.Value, room *[1]event.Entry) event.State {
	s := event.State{Term: l.term.int(raft), Vote: l.vote.int(raft), Commit: l.commit.int(raft), First: event.Unknown}
	if l.commit != nil {
		s.Commit += l.Shift
	}
	if l.log == nil {
		return s
	}
	log := l.log.of(raft)
	s.First = l.first(raft, log)
	s.From = s.First
	if n := length(log); n > l.dummies {
		room[0] = l.entry.read(log.Index(n - 1))
		s.From, s.Entries = s.First+n-l.dummies-1, room[:]
	}
	return s
}

// A Reader follows the changes of one Raft.
type Reader struct {
	*Layout
	Raft reflect.Value

	end  event.State // as last read, with its entry in last
	last [1]event.Entry
	log  []event.Entry
	read bool
}

// Read returns the state, with the entries that changed, and reports whether anything has. Unless it is thorough, it misses a
// change that leaves the length and the last entry of the log as they were.
func (r *Reader) Read(thorough bool) (s event.State, changed bool) {
	var last [1]event.Entry
	s = r.End(r.Raft, &last)
	before := r.end
	changed = !r.read || s.Term != before.Term || s.Vote != before.Vote || s.Commit != before.Commit || s.First != before.First
	sameEnd := s.First == before.First && s.From == before.From && slices.Equal(s.Entries, before.Entries)
	r.read, r.last = true, last
	r.end = event.State{Term: s.Term, Vote: s.Vote, Commit: s.Commit, First: s.First, From: s.From, Entries: r.last[:len(s.Entries)]}

	s = r.end
	kept, length := len(r.log), len(r.log)
	if r.Layout.log != nil && (thorough || !sameEnd) {
		if s.First != before.First {
			r.log = r.log[:0]
		}
		kept = r.readLog()
	}
	s.From, s.Entries = s.First+kept, r.log[kept:]
	return s, changed || kept != length || kept != len(r.log)
}

// readLog brings the copy of the log up to date, and returns how many of its entries were right.
func (r *Reader) readLog() (kept int) {
	log := r.Layout.log.of(r.Raft)
	n := length(log) - r.dummies
	for kept < min(n, len(r.log)) && r.entry.read(log.Index(r.dummies+kept)) == r.log[kept] {
		kept++
	}
	r.log = r.log[:kept]
	for i := kept; i < n; i++ {
		r.log = append(r.log, r.entry.read(log.Index(r.dummies+i)))
	}
	return kept
}
