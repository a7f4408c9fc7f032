// Package snapshot models the Chandy-Lamport algorithm, which records a consistent global state of a distributed system without pausing it.
// Such snapshots are used for checkpointing and for detecting stable properties such as deadlock. In this model, processes transfer money
// to each other, so a correct snapshot always adds up to the same total.
//
// # Guarantees
//
// The recorded global state is one that the system could have passed through, so it neither creates nor loses money. It is a consistent
// cut, as defined by the equations in section 3.1 of the paper: every message recorded as received is also recorded as sent, and each
// channel's state holds exactly the messages that were sent but not yet received.
//
// Like the paper, the model assumes reliable FIFO channels and a fixed set of processes that never crash.
//
// # What is modeled
//
// The algorithm has two rules (section 3.2):
//
//   - Marker-sending rule. After a process records its state, it sends a marker on each outgoing channel before any other message.
//   - Marker-receiving rule. On its first marker, a process records its state, and records that channel as empty. On a later marker, it
//     records the channel's state as the messages received on it since the process recorded its own state.
//
// Any process can initiate a snapshot, and concurrent initiators produce a single snapshot (section 3.3). Snapshots are numbered, so a new
// one can start while other processes are still recording the previous one.
//
// For comparison, the note command is the naive approach: a process records its current balance, and nothing records the transfers in
// flight. Once every process has run it equally often, a wrong total violates the invariant total kept, but the run continues.
//
// # Simplifications
//
// As in the paper, collecting the local snapshots in one place is left out. Each process displays its own.
//
// # Injectable bugs
//
//   - marker-late: a process delays its markers and keeps sending transfers in the meantime.
//
// # Sources
//
// Chandy and Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems", ACM TOCS 3(1), 1985.
package snapshot
