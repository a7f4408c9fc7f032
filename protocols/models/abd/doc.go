// Package abd models the ABD algorithm of Attiya, Bar-Noy and Dolev, which implements a linearizable read/write register on majority
// quorums, without a leader or consensus. This is the multi-writer variant.
//
// # Guarantees
//
// The register is linearizable: to clients, the servers behave like a single copy.
//
// # What is modeled
//
// Each server stores a value and its timestamp, which is a counter paired with the ID of the server that issued it. The server that receives
// a client's request coordinates two phases:
//
//  1. It queries all servers for their values and timestamps, and waits for a majority (Query, AckQuery).
//  2. It writes to a majority (Record, AckRecord). A put writes the client's value with a timestamp higher than any seen in phase 1. A get
//     writes back the newest value that it saw, so that no later get can return an older one.
//
// A server coordinates one operation at a time and queues other requests. With queue=false it ignores them, as in Stateright: the model
// checker leaves them in flight until the server is free, and a simulation drops them.
//
// The audit counts lost writes and stale reads, but not duplicate writes. With 2 servers, no queue, and 2 clients that each put and then
// get, the model has 544 states, including the clients' histories.
//
// # Simplifications
//
//   - Links may reorder messages but never lose them, and the set of servers is fixed.
//   - Clients have no timeout, so they wait for a paused server.
//   - The paper also covers crashes of a minority and bounded timestamps. Neither is modeled.
//
// # Injectable bugs
//
//   - no-write-back: a get returns after phase 1. The register is then regular but not atomic: while a put is in progress, one get may return
//     the new value and a later get the old one. Showing this takes 3 servers, one writer and a client that gets twice (script=one-writer).
//
// # Sources
//
//   - Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 42, 1995).
//   - Lynch and Shvartsman, "Robust emulation of shared memory using dynamic quorum-acknowledged broadcasts" (FTCS 1997), for multiple
//     writers.
//   - Lamport, "On Interprocess Communication" (1986), for regular and atomic registers.
//   - Stateright's linearizable-register example, for the messages and the server's logic.
package abd
