// Package bank is the workload shared by the atomic commit engines, twophase and threephase, so that they differ only in how they decide.
// It is not a protocol itself. It provides:
//
//   - accounts and transfers;
//   - a participant's durable state and write-ahead log;
//   - clients that read balances and start transfers;
//   - the invariants that money is conserved and that all participants reach the same decision.
//
// Nodes have the letter n: n1 is the coordinator, and the others are participants that store accounts. A participant embeds a [Keeper], and
// a coordinator implements [Decider].
package bank
