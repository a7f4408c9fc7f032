// Package multipaxos is a model of Multi-Paxos, a replicated log in which one Paxos instance decides each slot. It follows section 3
// of Lamport's "Paxos Made Simple" (2001), "Implementing a State Machine". Its commands, timers, parameters and goals have the same
// names as those in raft-small, so one scenario can run on both.
//
// # Guarantees
//
// At most one value is chosen per slot, and servers learn only that value. This holds even if messages are lost, duplicated or
// reordered and servers crash, as long as disks keep what was persisted. Values are chosen as long as a majority of servers can
// communicate.
//
// # What is modeled
//
//   - Every server is a proposer, an acceptor and a learner. The leader runs phase 1 once, with one ballot for all slots that it has
//     not learned. After that, each value needs only phase 2.
//   - A server whose election timeout expires starts its own ballot. Unlike in Raft, its log may be out of date, because it recovers
//     missing values from the promises. For each slot it proposes the value accepted in the highest ballot, and it fills gaps with
//     no-ops.
//   - Servers use disjoint ballots: with three servers, n1 uses 1, 4, 7 and so on, and n2 uses 2, 5, 8. A rejected proposer adopts
//     the higher ballot as its promise, abandons its own, and waits for another timeout.
//   - The paper leaves leader election and learning open. Here the leader's heartbeats (Beat) carry the slot up to which all values
//     are chosen. A server that did not accept those values in the leader's ballot fetches them (Learn, Learned).
//   - A leader that steps down ends its pending proposals with an unknown outcome (LeadershipLost), because the next leader may
//     still get them chosen.
//
// # Simplifications
//
//   - There are no clients and no state machine. Values are proposed directly to a server, and the operation completes when the value
//     is chosen.
//   - There are no leases, snapshots or membership changes. A server added to a running cluster is only a learner.
//
// # Audit
//
// The audit counts lost writes. Nothing is retried or read, so it does not count duplicate writes or stale reads.
//
// # Injectable bugs
//
//   - ignores-votes: a new leader ignores the accepted values in the promises and proposes a no-op for every slot that it has not
//     learned. This overwrites chosen values.
package multipaxos
