// Package paxosspec is a model of Lamport's TLA+ specification of Paxos: module Paxos in the TLA+ examples. It specifies the consensus
// algorithm of "The Part-Time Parliament" (ACM TOCS 16, 1998) and "Paxos Made Simple" (2001). As in the specification, an acceptor
// "votes" for a value when it accepts it.
//
// # Guarantees
//
// At most one value is chosen (agreement). Liveness is not guaranteed, because ballots can preempt each other forever. This model has
// finitely many ballots, so the last one succeeds.
//
// Two lemmas from the safety proof are also checked as invariants:
//
//   - OneValuePerBallot: all votes in a ballot are for the same value.
//   - VotesSafe (from module Voting): a value gets a vote only if no other value was or can be chosen in a lower ballot.
//
// # What is modeled
//
// Every action in the module appears under its own name. Leaders are not processes: Phase1a(b) and Phase2a(b, v) read the set of all
// messages ever sent (msgs), and Phase1b(a) and Phase2b(a) receive any message in that set without removing it.
//
// The whole system is therefore one node, s1, which holds msgs and each acceptor's variables. Each action is a timer that stays armed
// while the action is enabled and would change the state. In a simulation each action takes a random time; the model checker tries
// every order. With 3 acceptors, 2 values and ballots 0 and 1, there are 3,921 states on 17 levels.
//
// # Simplifications
//
// Like the module, the model has no client proposals, leader election, disks or learners.
//
// # Injectable bugs
//
//   - any-value: Phase2a proposes any value once a quorum has promised, ignoring the votes that the promises report.
//   - no-promise: Phase2b votes in a ballot lower than the one the acceptor promised.
package paxosspec
