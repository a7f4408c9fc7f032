package gotest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// These edits keep the fixture's Raft correct.
var (
	indexedEntries = []string{`type entry struct {`, "$0 Index int", `entry{Term: rf.hard.curTerm,`, "$0 Index: j.lastIndex() + 1,"}

	// The log has an entry 0 until the first snapshot.
	dummyEntry = []string{`hard{voteFor: nobody`, "$0, journal: journal{entries: []entry{{}}, snapshotIndex: -1}"}

	otherRPCs = []string{
		`function\.Call\(`, "_ = $0", // labrpc uses the handler's results
		`type AppendEntriesReply struct`, `type Note struct{ Term int }
			func (rf *Raft) Heartbeat(args, reply *Note) {}
			func (rf *Raft) ForwardEntry(args, reply *Note) {}
			$0`,
		`\t\trf.broadcast\(term\)`, `$0; go rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.Heartbeat", &Note{term}, &Note{})`,
		`\trf.store\(args.PrevLogIndex, args.Entries\)`, `$0; go rf.peers[args.LeaderId].Call("Raft.ForwardEntry", &Note{args.Term}, &Note{})`,
	}
)

func buildVariant(t *testing.T, run string, edits []string, env ...string) *tester {
	t.Helper()
	dir := filepath.Join(readTree(t, fixture).replace(t, edits...).write(t, "course"), "src/raft")
	return buildTester(t, Options{Dir: dir, Run: run, Seed: 1, Seeds: max(*seeds/4, 1), Parallel: 1}, env...)
}

func TestAnUnusualCorrectRaftPassesWithEverythingChecked(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		run   string
		edits []string
		note  string
	}{
		"heartbeats and forwarding as RPCs": {"Agreement", otherRPCs, ""},
		"no-op entries, and a loop of gotos": {"Election", []string{
			`\trf.role = leader\n`, "$0\trf.hard.journal.entries = append(rf.hard.journal.entries, entry{Term: rf.hard.curTerm, Command: 0}); rf.persist()\n",
			`\trf.role = leader\n`, "$0\tdefer rf.broadcast(rf.hard.curTerm)\n",
			`\tgo rf.applier\(applyCh\)`, "\tgo func() { again: if !rf.killed() { goto again } }()"}, "never waits"},
		"a dummy that goes with the first snapshot": {"Snapshots", slices.Concat(indexedEntries, dummyEntry, []string{
			`\tsnapshotTerm  int\n`, "$0\toffset int\n", `snapshotTerm: term}`, "snapshotTerm: term, offset: index + 1}",
			`saved.SnapshotTerm}}`, "saved.SnapshotTerm, saved.SnapshotIndex + 1}}", `snapshotIndex`, "cut"}), ""},
		"a log behind an interface": {"Snapshots", []string{`journal +journal\n`, "log interface{}\n",
			`&rf.hard.journal`, "rf.hard.journal", `rf.hard.journal`, "rf.hard.log.(*journal)",
			`hard{voteFor: nobody`, "$0, log: &journal{}", `journal{saved`, "&$0"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r, err := buildVariant(t, c.run, c.edits).search(t.Context())
			must(t, err)
			wantPass(t, r)
			wantMatch(t, "the notes", strings.Join(r.Notes, "\n"), c.note)
		})
	}
}

func TestTheLineOfAWrappedOrAtomicStoreIsNamed(t *testing.T) {
	t.Parallel()
	tr := buildVariant(t, "Agreement", []string{`committedIdx int`, "committedIdx cell",
		`type hard struct`, "type cell struct{ n int }; func (c *cell) Store(n int) { c.n = n }; $0",
		`rf.committedIdx = ([\w.]+)`, "rf.STORE($1)", `rf.committedIdx`, "$0.n", `STORE`, "committedIdx.Store"}, "BUG=follower-commit")
	tr.Seeds = seedsMax
	r, err := tr.search(t.Context())
	must(t, err)
	if f := failedRun(t, r).Finding; f == nil || f.Place != lineWith(t, setsCommit) {
		t.Errorf("want a finding at %s, got %s", lineWith(t, setsCommit), describe(r))
	}
}

func TestAStartThatIsNotWrittenYetLeavesTheTermChecked(t *testing.T) {
	t.Parallel()
	r, err := buildVariant(t, "Agreement", []string{`if !rf.leads\(rf.hard.curTerm\) {\n\t\treturn -1, rf.hard.curTerm, false`,
		"if !rf.dead {\n\t\treturn -1, -1, rf.role == leader"}).search(t.Context())
	must(t, err)
	if failedRun(t, r).Finding != nil || len(r.Unchecked) > 0 {
		t.Errorf("want only the course's test to fail, got %s", describe(r))
	}
}
