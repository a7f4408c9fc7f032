// Package raftsmall is a minimal model of the Raft consensus algorithm, written from the paper: Ongaro and Ousterhout, "In Search of
// an Understandable Consensus Algorithm (Extended Version)", 2014. It does what the etcd/raft library cannot: it reproduces the bugs
// that the paper warns about, backs up nextIndex one entry at a time, and is small enough to model-check exhaustively. To run the
// production library, use package raft.
//
// # Guarantees
//
// The safety properties of Figure 3 hold even if messages are lost, duplicated or reordered, as long as disks keep what was persisted:
//
//   - Election safety: each term has at most one leader.
//   - Log matching: two logs that share an entry's index and term are identical up to that entry.
//   - Leader completeness: a committed entry is in the log of every later leader.
//   - State machine safety: no two servers apply different entries at the same index.
//
// Entries are committed as long as a majority of servers can communicate.
//
// # What is modeled
//
// The model follows Figure 2 rule by rule and uses its names: RequestVote and AppendEntries; currentTerm, votedFor and the log on disk;
// commitIndex, nextIndex and matchIndex; one election timer and one heartbeat timer. Messages are not RPCs, so an AppendEntries reply
// carries the index up to which the log matches, or the prevLogIndex that did not match. A server applies entries as soon as it learns
// that they are committed, so lastApplied equals commitIndex.
//
//   - Log backtracking. After a rejection, the leader backs up nextIndex by one entry (§5.3, Figure 2). With probe=terms it skips the
//     whole conflicting term: the follower reports that term and the first index it stores for it (the optimization in §5.3).
//   - Vote persistence. A candidate requests votes once its own vote is on disk. With ask-while-writing=true it does both in parallel,
//     an optimization from Ongaro's thesis ("Consensus: Bridging Theory and Practice", 2014, §9.3). It counts its own vote
//     immediately, but sends nothing as leader until that vote is durable.
//   - No-op entries. A new leader starts its term with a no-op (§8). With no-op=false, which is exactly Figure 2, entries from earlier
//     terms stay uncommitted until the next proposal.
//   - Joint consensus (§6). On reconfigure, the leader appends C_old,new, after which elections and commits need a majority of both
//     configurations. Once that commits, it appends C_new. Once C_new commits, the leader steps down if it is no longer a member. A
//     server always uses the latest configuration in its log, committed or not. Any set of members can follow any other.
//   - Removed servers. The leader keeps sending them AppendEntries, without counting their replies, so they learn of their removal and
//     do not start elections. The paper instead has servers ignore RequestVote while they believe a leader exists, which needs a clock.
//
// # Simplifications
//
//   - There are no clients, retries or state machine (§8). Values are proposed directly to a server, and the operation completes when
//     that server applies the entry.
//   - There is no log compaction (§7), and new servers count toward the quorum before they have caught up (§6).
//   - The single-server changes of the thesis (§4.1) are omitted, because joint consensus covers them.
//
// # Audit
//
// The audit counts lost writes. Nothing is retried or read, so it does not count duplicate writes or stale reads.
//
// # Decisions
//
// A person can make four decisions in a server's place, in "Play a node" or with the action decide, as in decide n2 vote grant about=n3.
// Waiting and rejecting are always safe, and only cost progress. An engine that embeds this one has no decisions.
//
//   - timeout (stand, wait, lead): the election timer expires. The subject is the next term. With lead, the server becomes leader of
//     that term without an election, which can give the term two leaders or lose committed entries (§5.2).
//   - vote (grant, reject): a candidate, the subject, requests a vote. It is unsafe to grant a second vote in a term (§5.2), or a vote
//     to a less up-to-date log (§5.4.1). A request from a stale term, or one that the server has already granted, is no decision.
//   - append (accept, reject): a leader, the subject, sends entries. It is unsafe to accept them from a stale term (§5.1), or if the log
//     does not match at prevLogIndex (§5.3). Entries that would leave a gap go at the end of the log. An unsafe accept waives log
//     matching, so the run continues until a server applies the wrong entry. Heartbeats and duplicates are no decision.
//   - commit (commit, wait): a follower acknowledges an uncommitted entry, or a heartbeat is due while the last entry is uncommitted,
//     or a leader's own copy is a majority. The subject is the entry's index. It is unsafe to commit without a majority (§5.3), or to
//     commit an entry from an earlier term by counting replicas (§5.4.2). After wait, the decision returns with the next heartbeat.
//
// # Injectable bugs
//
//   - acks-before-fsync: a follower acknowledges entries before they are on disk. If it crashes before the sync, a committed entry is
//     on less than a majority, and a server that lacks it can be elected (Figure 2, "persistent state"). A run shows this only if
//     syncs take time, as with fsync=50ms.
//   - count-old-terms: a leader commits entries from earlier terms once they are on a majority of servers. Committed entries can then
//     be overwritten (Figure 8, §5.4.2).
//   - switch-at-once: a membership change goes straight to C_new, without C_old,new. Two disjoint majorities can then decide
//     independently (Figure 10, §6).
package raftsmall
