package raft

type entry struct {
	Term    int
	Command interface{}
}

// A journal is the log. Its first entry has the index snapshotIndex+1.
type journal struct {
	entries       []entry
	snapshotIndex int
	snapshotTerm  int
}

func (j *journal) lastIndex() int { return j.snapshotIndex + len(j.entries) }

func (j *journal) at(index int) entry { return j.entries[index-j.snapshotIndex-1] }

// term takes an index from snapshotIndex to lastIndex.
func (j *journal) term(index int) int {
	if index == j.snapshotIndex {
		return j.snapshotTerm
	}
	return j.at(index).Term
}

// after returns a copy of the entries that follow index.
func (j *journal) after(index int) []entry {
	return append([]entry(nil), j.entries[index-j.snapshotIndex:]...)
}

// truncate removes the entries that follow index.
func (j *journal) truncate(index int) { j.entries = j.entries[:index-j.snapshotIndex] }

// compact makes the journal start after a newer snapshot. Later entries stay if the journal agrees with it.
func (j *journal) compact(index, term int) {
	var kept []entry
	if index <= j.lastIndex() && j.term(index) == term {
		kept = j.after(index)
	}
	*j = journal{entries: kept, snapshotIndex: index, snapshotTerm: term}
}
