// Package twophasespec models two-phase commit as specified in the TLA+ module TwoPhase by Gray and Lamport. A transaction manager (TM)
// commits a transaction once every resource manager (RM) has prepared.
//
// # Guarantees
//
//   - Consistency (TCConsistent in the module TCommit): no RM commits while another aborts.
//   - Termination is not guaranteed: a prepared RM that never receives the decision waits forever.
//
// # What is modeled
//
// Every action in the module appears under its own name:
//
//   - Spontaneous actions (RMPrepare, RMChooseToAbort, TMCommit, TMAbort) are timers, each armed exactly while its action is enabled.
//   - Actions enabled by a message (TMRcvPrepared, RMRcvCommitMsg, RMRcvAbortMsg) run when that message is delivered.
//
// In a simulation each timer has a random duration, and the first to fire wins. The model checker tries every order. It also leaves
// messages in the network so that they can be received repeatedly, because the module's msgs is the set of all messages ever sent. With 1
// to 5 RMs, the specification has 12, 56, 288, 1568 and 8832 states, on 3N+2 levels.
//
// # Simplifications
//
//   - Like the module, the model omits crashes, disks, timeouts at prepared RMs, and the TM's request to prepare.
//   - In the module, Prepared has a field rm, and Commit and Abort are single messages for all RMs. Here each RM sends its own Prepared,
//     and the TM sends its decision to each RM.
//
// # Injectable bugs
//
//   - break-promise: an RM can still abort unilaterally after it has prepared, while the TM relies on its vote.
//
// # Sources
//
//   - Gray and Lamport, Consensus on Transaction Commit, ACM TODS 31, 2006: section 3 describes the protocol, and appendix A.2 has the
//     module.
package twophasespec
