// Package mutex models two classic algorithms for distributed mutual exclusion: Lamport's, which is built on logical clocks, and Ricart and
// Agrawala's (algorithm=ricart-agrawala), which needs fewer messages.
//
// # Guarantees
//
//   - At most one process is in the critical section.
//   - Requests are granted in timestamp order, with ties going to the lower node ID.
//   - Every request is eventually granted, provided that every critical section ends.
//
// Like Lamport's paper, the model assumes reliable FIFO links, fixed membership and no crashes. One failed process blocks all the others.
//
// # What is modeled
//
// Lamport. Each process keeps a queue of the requests it has received. It enters when its own request is first and every other process has
// sent it a message with a later timestamp. With N processes, an entry costs 3(N−1) messages: a Request, a Reply and a Release for each
// other process.
//
// Ricart–Agrawala. A process whose own request has priority defers its Reply until it exits. No Release is needed, so an entry costs 2(N−1)
// messages. A process's clock is the highest timestamp it has seen in a request, and replies carry no timestamp.
//
// # Simplifications
//
// Every Request gets a Reply, although Lamport notes that it can be omitted if a message with a later timestamp has already been sent.
//
// # Injectable bugs
//
//   - no-replies: a process enters without waiting for replies, either immediately (Ricart–Agrawala) or once its request is first in its
//     own queue (Lamport). Two processes with concurrent requests then both enter.
//
// # Sources
//
//   - Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21, 1978, section "Ordering the Events Totally".
//   - Ricart and Agrawala, An Optimal Algorithm for Mutual Exclusion in Computer Networks, CACM 24, 1981.
package mutex
