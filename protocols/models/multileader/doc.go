// Package multileader models multi-leader replication, which is used across data centers and to sync devices that work offline. Each
// leader acknowledges writes without coordination, replicates them asynchronously, and resolves conflicts with conflict-free replicated
// data types (CRDTs). It does not run any real database's code.
//
// # Guarantees
//
// The model provides strong eventual consistency: leaders that have seen the same writes have the same values. It does not guarantee which
// value wins. One of two concurrent writes may be discarded even though both were acknowledged.
//
// # Conflict resolution
//
// Each key holds a register, a set and a counter, which are independent. A register or set keeps the policy that was in effect when it was
// first written. The data types come from package crdt.
//
//   - registers=lww: last write wins. The write with the latest timestamp is kept.
//   - registers=siblings: all concurrent values are kept.
//   - sets=observed: an observed-remove set (OR-Set). A remove cancels only the adds that it has seen.
//   - sets=lww: for each item, the add or remove with the latest timestamp wins.
//   - sets=union: the set is a single value, and concurrent versions are merged by union. Amazon's shopping cart worked this way, so
//     "deleted items can resurface" (Dynamo, section 4.4).
//
// A counter is the sum of per-leader counts. Timestamps come from the leader's clock. With timestamps=hybrid, they are also greater than
// every timestamp that the leader has seen.
//
// # What is modeled
//
//   - Each client reads and writes at one leader, and retries if it gets no response. The leader deduplicates retries, and persists a change
//     and its response atomically.
//   - Replication is state-based: a leader resends the full state of each changed key until the other leaders acknowledge it.
//   - The metric duplicate-writes covers only counters, and stale-reads only registers and sets. A write that
//     last-write-wins discards unseen counts as lost. A delete that leaves a sibling that its leader had not seen does not.
//
// # Simplifications
//
//   - A leader identifies its writes with a counter, so one that loses its disk should rejoin under a new ID. Here it keeps its ID and
//     reuses write IDs, and convergence is then not guaranteed.
//   - The default intervals are our own choice.
//   - Operation-based CRDTs, multi-key constraints, tombstone garbage collection and adding leaders are not modeled.
//
// # Injectable bugs
//
//   - adds-up: merging counters adds the per-leader counts instead of taking their maximum.
//   - arrival-wins: when timestamps tie, each leader keeps the write that it saw first.
//   - removes-by-name: a remove cancels every add of an item, including adds that it has not seen.
//
// # Sources
//
//   - Shapiro, Preguiça, Baquero and Zawirski, "Conflict-free Replicated Data Types" (SSS 2011), and "A comprehensive study of Convergent
//     and Commutative Replicated Data Types" (INRIA RR-7506, 2011).
//   - DeCandia et al., Dynamo (SOSP 2007).
package multileader
