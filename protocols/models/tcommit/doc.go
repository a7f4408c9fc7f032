// Package tcommit models the specification of atomic commit: the TLA+ module TCommit by Gray and Lamport. It states what any commit
// protocol must achieve, without saying how. The module TwoPhase (package twophasespec) implements it.
//
// # Guarantees
//
// Consistency (TCConsistent): no resource manager (RM) commits while another aborts.
//
// # What is modeled
//
// The specification has no messages, and its guards read the state of all RMs at once:
//
//   - A prepared RM may commit if every RM is prepared or committed (canCommit).
//   - An RM may abort if no RM has committed (notCommitted).
//
// The model is therefore a single node, s1, that holds every RM's state. Each action is a timer that is armed while the action is enabled.
// The module's Decide(rm) is split into DecideCommit and DecideAbort.
//
// In a simulation each action takes a random time, whereas the model checker tries every order. With 3 RMs there are 34 states on 7 levels.
//
// # Injectable bugs
//
//   - commit-alone: a prepared RM commits without checking that the others are prepared.
//
// # Sources
//
//   - Gray and Lamport, Consensus on Transaction Commit, ACM TODS 31, 2006, section 2 and appendix A.1.
package tcommit
