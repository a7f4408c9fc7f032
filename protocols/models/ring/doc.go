// Package ring models the Chang–Roberts algorithm for leader election in a unidirectional ring. Each process has a unique ID and sends
// only to its successor. It forwards IDs higher than its own and discards lower ones, so only the highest ID travels all the way
// around.
//
// # Guarantees
//
//   - The process with the highest ID becomes the leader, and no other process does.
//   - Once any process starts an election, every process learns the result.
//
// Links may reorder messages but must not lose them. IDs must be unique: if two processes share the highest, both can become the
// leader.
//
// # Message complexity
//
// If all n processes start at once, finding the highest ID takes:
//
//   - 2n−1 messages in the best case, when the IDs increase around the ring;
//   - n(n+1)/2 in the worst case, when they decrease;
//   - n(1 + 1/2 + … + 1/n) on average.
//
// # What is modeled
//
// The model makes two additions to the basic algorithm:
//
//   - Not every process has to start. One that has not sent anything yet replaces a lower ID with its own, so an election with a single
//     initiator takes at most 2n−1 messages.
//   - The leader announces the result, which takes n more messages.
//
// # Simplifications
//
// The ring is not repaired after a crash, and new processes cannot join.
//
// # Injectable bugs
//
//   - keeps-lower: a process forwards lower IDs too, so they also return to their senders.
//
// # Sources
//
//   - Chang and Roberts, An improved algorithm for decentralized extrema-finding in circular configurations of processes, CACM 22, 1979.
package ring
