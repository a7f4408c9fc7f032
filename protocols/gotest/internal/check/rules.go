package check

// A Rule is a kind of wrong step.
type Rule struct {
	Kind   string // a title in lower case
	Says   string // what the paper requires, in our words
	Lesson string
}

const (
	persistentState = "Figure 2, persistent state: currentTerm, votedFor and the log are on stable storage before a server responds to an RPC."
	oneVote         = "Figure 2, RequestVote, rule 2: grant a vote only if votedFor is null or this candidate"
	commitRule      = "Figure 2, rules for leaders: set commitIndex to N only if a majority has matchIndex ≥ N, and entry N is from the current term."
	applyRule       = "Figure 2, rules for all servers: while commitIndex > lastApplied, increment lastApplied and apply the entry at that index."
	conflictRule    = "Figure 2, AppendEntries, rule 3: delete an entry and those after it only if it conflicts with a new one, which has the same index and another term."
)

var (
	termDecreased = Rule{"term decreased", "Figure 2, state: currentTerm increases monotonically. A server adopts a term only if it is greater than its own.", "elections"}
	twoVotes      = Rule{"two votes in one term", oneVote + ". A candidate has voted for itself.", "elections"}
	staleLogVote  = Rule{"vote for an outdated log", oneVote + ", and its log is at least as up to date as the receiver's (§5.4.1).", "raft-beside-paxos"}
	noMajority    = Rule{"leader without a majority", "Figure 2, rules for candidates: become leader only with votes from a majority of the servers, all in the current term.", "elections"}
	twoLeaders    = Rule{"two leaders in one term", "Figure 3, Election Safety: at most one leader can be elected in a term.", "elections"}

	voteNotSaved    = Rule{"vote not saved", persistentState, "elections"}
	entriesNotSaved = Rule{"entries not saved", persistentState, "replicated-log"}
	termLost        = Rule{"term or vote lost in a restart", persistentState, "elections"}
	logLost         = Rule{"log lost in a restart", persistentState, "replicated-log"}

	acknowledgedRemoved = Rule{"acknowledged entries removed", conflictRule, "replicated-log"}
	committedRemoved    = Rule{"committed entry removed", conflictRule, "replicated-log"}
	tailKept            = Rule{"entries kept after a conflict", conflictRule, "replicated-log"}
	snapshotRemoved     = Rule{"entries lost to a snapshot", "Figure 13, rule 6: if the log has the snapshot's last entry, keep the entries after it.", "membership-and-snapshots"}
	staleLeaderObeyed   = Rule{"entries removed for an old leader", "Figure 2, AppendEntries, rule 1: reply false if the request's term is less than currentTerm.", "replicated-log"}
	leaderRemoved       = Rule{"leader removed its entries", "Figure 3, Leader Append-Only: a leader never overwrites or deletes entries in its log.", "replicated-log"}
	gapAccepted         = Rule{"entries appended to a log that does not match", "Figure 2, AppendEntries, rule 2: reply false unless the log has an entry at prevLogIndex with the term prevLogTerm.", "replicated-log"}
	wrongIndex          = Rule{"entry at the wrong index", "Figure 2, AppendEntries, rule 4: append only the entries that are not already in the log. They follow prevLogIndex.", "replicated-log"}
	stuckRepair         = Rule{"follower never catches up", "Figure 2, rules for leaders: if AppendEntries fails because the logs differ, decrement nextIndex and retry.", "replicated-log"}
	stuckSnapshot       = Rule{"snapshot sent forever", "§7: a leader sends its snapshot to bring a follower up to date, and then continues with AppendEntries.", "membership-and-snapshots"}
	slowRepair          = Rule{"follower catches up too slowly", "§5.3: a rejection can name the conflicting term and its first index, so that the leader skips that term at once. The course's tests need this.", "replicated-log"}

	appliedOutOfOrder = Rule{"applied out of order", applyRule, "replicated-log"}
	wrongApplyIndex   = Rule{"applied with the wrong index", applyRule, "replicated-log"}
	neverApplied      = Rule{"entry never applied", applyRule, "replicated-log"}

	minorityCommit = Rule{"committed without a majority", commitRule, "replicated-log"}
	oldTermCommit  = Rule{"old entry committed by counting", commitRule, "commit-is-a-promise"}
	followerCommit = Rule{"follower committed too far", "Figure 2, AppendEntries, rule 5: set commitIndex to the lesser of leaderCommit and the index of the last new entry.", "replicated-log"}
	neverCommitted = Rule{"entry never committed", "Figure 2, rules for leaders: if a majority has matchIndex ≥ N, and entry N is from the current term, set commitIndex to N.", "replicated-log"}
	leaderLacks    = Rule{"leader lacks a committed entry", "Figure 3, Leader Completeness: an entry that is committed in a term is in the log of every later leader.", "commit-is-a-promise"}
)
