// Package eventsourcing models event sourcing, a pattern that stores every change as an event and derives the current state by replaying
// the log. The example is a bank account. The model uses EventStoreDB's terms but does not run its code.
//
// # Guarantees
//
//   - The log is the source of truth. Events are appended and never modified; a wrong event is reversed by a compensating one.
//   - Each projection's read model equals a replay of the log up to its checkpoint, with each event applied exactly once.
//   - If two appends expect the same version, only one succeeds, so the account is never overdrawn. This requires expected-version=true.
//   - An operation appends at most one event, provided that retries keep their event ID (event-ids=kept).
//
// Projections are eventually consistent, so a query can return a stale balance.
//
// # What is modeled
//
// Appends. A client reads the events that it hasn't seen, validates its command, and appends one event with the version that it expects
// the log to have. This is optimistic concurrency control.
//
// Projections. The store pushes each event to its subscribers and redelivers it until it is acknowledged. A projection saves its read
// model and checkpoint atomically, so it can skip duplicates. Odd-numbered projections keep the balance, and even-numbered ones a statement.
//
// Snapshots. A snapshot is the state as of one version. A reader with no state starts from it, unless it needs every event, as a
// statement does.
//
// # Data anomalies
//
// With event-ids=new, a client whose append times out starts over. The first attempt may be in the log already. If the second succeeds
// too, that is a duplicate write; if it is refused, the operation counts as failed-but-applied. A lagging projection causes stale reads,
// and its backlog is not counted as still-waiting, because an append has taken effect once it is in the log.
//
// # Simplifications
//
// Appends to multiple streams, event schema evolution and encryption are not modeled.
//
// # Injectable bugs
//
//   - checkpoint-apart: a projection saves its read model and its checkpoint in two separate writes.
//   - counts-twice: a projection applies a redelivered event again.
//   - edits-history: a correction modifies the original event instead of appending a new one.
//   - forgets-version: a snapshot does not record the version that it covers.
//
// # Sources
//
//   - Fowler, "Event Sourcing" (2005).
//   - EventStoreDB documentation, "Subscribe to changes".
package eventsourcing
