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
	baseMoves   bool
	Shift       int // 1 if it counts entries from 0, so that this must be added to its indexes

	// Some logs lose their dummy with the first snapshot. Then the base, or the index in an entry, seems to be one too far.
	snapshots               []int // the indexes that Snapshot was called with first
	baseAhead, entriesAhead *bool
	renumbered              bool // the service's indexes may not be the log's, as when they leave out no-op entries
}

// NewLayout examines a Raft that has no state yet.
func NewLayout(raft reflect.Value) *Layout {
	fields := candidatesIn(raft.Type(), raft)
	l := &Layout{term: termNames.find(fields, isInt), vote: voteNames.find(fields, isInt), commit: commitNames.find(fields, isInt),
		base: baseNames.find(fields, isInt)}
	l.log, l.entry = findLog(logNames, fields)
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

// ExpectSnapshot notes an index up to which the service lets a Raft compact its log.
func (l *Layout) ExpectSnapshot(index int) {
	if len(l.snapshots) < snapshotsMax {
		l.snapshots = append(l.snapshots, index)
	}
}

const snapshotsMax = 64

// dropsDummy reports whether a log that seems to start at first, after a dummy, has none. The first compaction decides.
func (l *Layout) dropsDummy(ahead **bool, first int) bool {
	if first > 1 && *ahead == nil {
		*ahead = new(!l.renumbered && slices.Contains(l.snapshots, first-2) && !slices.Contains(l.snapshots, first-1))
	}
	return first > 1 && **ahead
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

// start returns how many entries at the start of a log are not real, and the index of the one after them.
func (l *Layout) start(raft, log reflect.Value) (dummies, first int) {
	dummies, base := l.dummies, l.base.int(raft)
	first = 1 + base - l.initialBase
	if dummies == 1 && l.initialBase == -1 && base > 0 { // the dummy was entry 0, and has been compacted with the others
		dummies, first = 0, base+1
	} else if dummies == 1 && l.dropsDummy(&l.baseAhead, first) {
		dummies, first = 0, first-1
	}
	if n := length(log); n > 0 {
		position := min(dummies, n-1)
		if index := l.entry.index.int(log.Index(position)); index > 0 {
			first = index + l.Shift + dummies - position
			if dummies == 1 && l.dropsDummy(&l.entriesAhead, first) {
				dummies, first = 0, first-1
			}
		}
	}
	return dummies, first
}

// End returns a Raft's numbers, and the last entry of its log as if it were the only one.
func (l *Layout) End(raft reflect.Value, room *[1]event.Entry) event.State {
	s := event.State{Term: l.term.int(raft), Vote: l.vote.int(raft), Commit: l.commit.int(raft), First: event.Unknown}
	if l.commit != nil {
		s.Commit += l.Shift
	}
	log := l.log.of(raft)
	// Once there are snapshots, only a base that is in use can say where an empty log starts.
	l.baseMoves = l.baseMoves || l.base.int(raft) != l.initialBase
	if l.log == nil || length(log) == 0 && !l.baseMoves && len(l.snapshots) > 0 {
		return s
	}
	dummies, first := l.start(raft, log)
	s.First, s.From = first, first
	if n := length(log); n > dummies {
		room[0] = l.entry.read(log.Index(n - 1))
		s.From, s.Entries = first+n-dummies-1, room[:]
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

// Accepted notes the index that Start has returned, just after a Read.
func (r *Reader) Accepted(index int) {
	r.renumbered = r.renumbered || index != r.end.From+len(r.end.Entries)-1
}

// readLog brings the copy of the log up to date, and returns how many of its entries were right.
func (r *Reader) readLog() (kept int) {
	log := r.Layout.log.of(r.Raft)
	dummies, _ := r.start(r.Raft, log)
	n := length(log) - dummies
	for kept < min(n, len(r.log)) && r.entry.read(log.Index(dummies+kept)) == r.log[kept] {
		kept++
	}
	r.log = r.log[:kept]
	for i := kept; i < n; i++ {
		r.log = append(r.log, r.entry.read(log.Index(dummies+i)))
	}
	return kept
}
