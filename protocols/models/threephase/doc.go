// Package threephase models three-phase commit (3PC) and its termination protocol. 3PC adds a PreCommit phase to two-phase commit so that
// participants do not block when the coordinator crashes. The model uses the same roles and bank accounts as package twophase.
//
// # Guarantees
//
// Both guarantees assume a synchronous system: messages and processing finish within the timeouts, and no link fails.
//
//   - Atomicity: a transaction commits at all participants or at none.
//   - Nonblocking: every participant that stays up reaches a decision, however many other nodes crash.
//
// After a network partition, or a message slower than a timeout, some participants may commit while others abort. Two-phase commit blocks
// in those cases instead.
//
// # What is modeled
//
// Normal operation. The coordinator sends Prepare and collects votes, as in two-phase commit. If every vote is yes, it logs a precommit
// record and sends PreCommit, which each participant logs and acknowledges. Only then does it log a commit record and send Commit. As a
// result, no node commits while a running participant is still uncertain, meaning that it knows only its own yes vote. This takes 5N
// messages for N participants.
//
// Clients start transfers and read balances as in package twophase.
//
// Termination. A participant that times out asks every other node for its state (StateRequest, State). If the coordinator responds, the
// participant waits for its decision. Otherwise the lowest-numbered participant that has stayed up acts as backup coordinator:
//
//   - If any node has decided, it adopts that decision.
//   - If every running participant is uncertain, it aborts.
//   - If any has PreCommit, it sends PreCommit to the rest and then commits.
//
// Recovery. A participant that has restarted may have stale state, so it takes no part in termination and keeps asking until a node knows
// the decision. After a total failure, the same rules apply once every node is back, including the coordinator.
//
// # Simplifications
//
//   - Nodes do not work out which one failed last, which would let them decide before all have recovered from a total failure.
//   - Decisions are not acknowledged and so are never forgotten. Memory grows by one entry per transaction.
//
// # Audit
//
// The metric lost-writes counts every transaction that was acknowledged before one of its participants restarted without a disk. For other
// losses it is a lower bound, because it compares totals and losses can cancel out. Duplicate writes and stale reads are not counted:
// records hold absolute balances, and reads wait for locks.
//
// # Injectable bugs
//
//   - asks-nobody: a participant that times out skips the termination protocol, and commits if it has PreCommit or aborts if not. Many
//     summaries describe 3PC this way, but a coordinator crash between two PreCommit messages then breaks atomicity.
//   - skips-acks: the coordinator commits as soon as it has sent PreCommit, while participants may still be uncertain.
//
// # Sources
//
//   - Skeen, Nonblocking Commit Protocols, SIGMOD 1981.
//   - Skeen, Determining the Last Process to Fail, 1985.
//   - Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987, 7.5.
package threephase
