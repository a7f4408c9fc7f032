package gotest

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/outcome"
)

func TestStateThatCannotBeReadIsNeitherAPassNorAnAlarm(t *testing.T) {
	t.Parallel()
	const field = `\tvotes +int\n` // of Raft, after which others are added
	for name, c := range map[string]struct {
		edits     []string
		unchecked []string
		hidden    []string // the fields that a recording must leave out
	}{
		"term": {[]string{`curTerm`, "epoch"}, []string{"a name like currentTerm"}, []string{"term"}},
		"log":  {[]string{`\bentries\b`, "cells", `\bjournal\b`, "book"}, []string{"the log could not be read"}, []string{"log"}},
		"vote and commit index": {[]string{`voteFor`, "choice", `committedIdx`, "horizon"},
			[]string{"a name like votedFor", "a name like commitIndex"}, []string{"voted for", "commit"}},
		"messages": {[]string{`VoteGranted`, "Yes", `PrevLogIndex`, "Anchor"},
			[]string{"RequestVote's messages could not be read", "PrevLogIndex"}, nil},
		"name of AppendEntries": {[]string{`\bAppendEntries\b`, "Push"}, []string{"no RPC with a name like AppendEntries"}, nil},
		"names of RequestVote and Save": {[]string{`\bRequestVote\b`, "Canvass", `\bSave\(`, "Store("},
			[]string{"a name like Save", "RequestVote's messages could not be read"}, nil},
		"entries of a request": {[]string{`(Entries +)\[\]entry\n\tLeaderCommit`, "Cells [][]entry\n\tLeaderCommit", `args\.Entries`, "args.Cells[0]",
			`j.after\(prev\), rf.committedIdx`, "[][]entry{j.after(prev)}, rf.committedIdx"}, []string{"PrevLogIndex and Entries"}, nil},
		"start of an empty log": {slices.Concat(indexedEntries, []string{`snapshotIndex`, "cut", field, "$0\tlastIncludedIndex int\n"}),
			[]string{"the log could not be read"}, nil},
		"saved before it is assigned": {[]string{
			`rf.hard.voteFor = args.CandidateId`, "rf.save(rf.hard.curTerm, args.CandidateId); $0",
			`rf.role, rf.hard.curTerm, rf.hard.voteFor = follower, term, nobody\n\trf.persist\(\)`,
			"rf.save(term, nobody); rf.role, rf.hard.curTerm, rf.hard.voteFor = follower, term, nobody",
			`(wrong: unsaved-vote\n\t}\n)\trf.persist\(\)`, "$1",
			`func \(rf \*Raft\) persist\(\) {`, "$0 rf.save(rf.hard.curTerm, rf.hard.voteFor) }\nfunc (rf *Raft) save(term, vote int) {",
			`image{rf.hard.curTerm, rf.hard.voteFor`, "image{term, vote"}, []string{"saved before its fields are assigned"}, nil},
		"pre-vote in the present term": {[]string{
			`\tLastLogTerm  int\n`, "$0\tRound int\n", `journal.term\(last\)}`, "journal.term(last), 1}",
			`reply \*RequestVoteReply\) {`, "$0 if args.Round == 0 { reply.VoteGranted = true; return }",
			`\trf.hard.curTerm\+\+`, `go rf.peers[(rf.me+1)%len(rf.peers)].Call("Raft.RequestVote", ` +
				"&RequestVoteArgs{Term: rf.hard.curTerm, CandidateId: rf.me}, &RequestVoteReply{});$0"},
			[]string{"A pre-vote needs", "a name like votedFor"}, nil},
		"parameters of Make": {[]string{`func Make\(peers \[\]\*labrpc.ClientEnd`, "type ends = []*labrpc.ClientEnd; func Make(peers ends"},
			[]string{"raft.Make does not have"}, []string{"term"}},

		"misleading term": {[]string{field, "$0\tcurrentTerm int\n", `rf.hard.curTerm\+\+`, "$0; rf.currentTerm++"},
			[]string{"a name like currentTerm"}, []string{"term"}},
		"misleading log": {[]string{field, "$0\tlog []entry\n", `\trf.broadcast\(rf.hard.curTerm\)`, "\trf.log = j.after(j.lastIndex() - 1);$0"},
			[]string{"the log could not be read"}, []string{"log"}},
		"misleading vote and commit index": {[]string{field, "$0\tvotedFor, commitIndex int\n"},
			[]string{"a name like votedFor", "a name like commitIndex"}, []string{"voted for"}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := filepath.Join(readTree(t, fixture).replace(t, c.edits...).write(t, "course"), "src/raft")
			tr := buildTester(t, Options{Dir: dir, Seed: 1, Seeds: max(*seeds/4, 1), Parallel: 1, All: true})
			r, err := tr.search(t.Context())
			must(t, err)
			if r.Outcome != outcome.NotChecked || len(r.Unchecked) != len(c.unchecked) {
				t.Errorf("want %d groups of rules not checked, got %s", len(c.unchecked), describe(r))
			}
			wantMatch(t, "what is unchecked", strings.Join(r.Unchecked, "\n"), c.unchecked...)
			if slices.ContainsFunc(r.Tests, func(test TestResult) bool { return test.Outcome != outcome.Passed }) {
				t.Errorf("want the course's tests to pass, got %s", describe(r))
			}

			a, err := tr.try(t.Context(), "TestCrashesC", 1)
			must(t, err)
			for _, step := range checkRecording(t, a.publish(), a.outcome).Steps {
				for _, e := range step.Events {
					if slices.Contains(c.hidden, e.Name) {
						t.Fatalf("the recording shows %s as %q", e.Name, e.Text)
					}
				}
			}
		})
	}
}
