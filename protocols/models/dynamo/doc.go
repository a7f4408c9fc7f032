// Package dynamo models Dynamo, the highly available, eventually consistent key-value store that Amazon built for services such as its
// shopping cart. It is a model of the 2007 paper, to which all section numbers refer.
//
// # Guarantees
//
//   - A put succeeds as long as enough nodes are reachable, even if they are not the key's usual replicas (§4.6).
//   - An acknowledged put is stored on W nodes.
//   - A version is kept until a client that has seen it overwrites it (§4.4). Concurrent versions are returned together, as siblings.
//
// R + W > N does not guarantee that a get sees the latest put, because the quorums are sloppy. The metric stale-reads does not count a read
// of siblings if one of them is up to date.
//
// # What is modeled
//
//   - Consistent hashing, replication, versioning, get and put, hinted handoff, Merkle tree anti-entropy and membership changes (§4.2 to
//     §4.9).
//   - Read repair (§5).
//   - The three partitioning strategies (§6.2).
//   - Server-driven and client-driven coordination (§6.4).
//
// # Vector clocks
//
// The paper does not say how a coordinator distinguishes concurrent puts from two clients. If it just increments its counter, the second
// put's clock covers the first, and the first is lost. The model therefore uses dotted version vectors: each version has its own dot (a
// node and a counter), separate from the set of dots that its writer had seen. Printed together as one clock, they match Figure 3 of the
// paper exactly.
//
// A dot must never be reused, or one write is mistaken for another and lost. A node therefore keeps its counter after it hands off the
// versions, and a node that has lost its disk resumes from a large random counter. Riak has lost acknowledged writes in both situations.
//
// Truncation to clock-max nodes drops the entry that is oldest by number of writes. The paper uses timestamps.
//
// # Where the paper is silent
//
//   - The paper names operations but not messages, so messages are named after the operations.
//   - A node that forwards a put also relays the response.
//   - A version meant for an unresponsive node goes to the next node on the ring, with a hint. If no node is left, the coordinator keeps
//     the hint.
//   - A node acknowledges a handoff only if it considers itself a replica of the key. Otherwise, two nodes with different views of the ring
//     could each delete the key because the other has it.
//   - A client that coordinates its own reads probes unreachable nodes, as a node does.
//   - A node that has lost its disk, or a client that restarts, starts with every node of the cluster in its ring. The first gossip
//     exchange removes nodes that were added but never joined.
//
// # Simplifications
//
// Choosing the fastest responder to the previous read as the coordinator (§5), buffered writes (§6.1) and admission control for background
// tasks (§6.5) are not modeled.
//
// # Injectable bugs
//
//   - plain-clocks: a new version's vector clock covers all of the coordinator's earlier writes, even those that the client never saw.
//   - forgets-count: a node derives its counter from the versions that it stores, so it reuses a counter after a handoff.
//   - drops-hints: a node deletes a hinted replica as soon as it sends it, without waiting for an acknowledgment.
//
// A put without a context is not a bug: it only creates siblings.
//
// # Sources
//
//   - DeCandia, Hastorun, Jampani, Kakulapati, Lakshman, Pilchin, Sivasubramanian, Vosshall and Vogels, "Dynamo: Amazon's Highly Available
//     Key-value Store" (SOSP 2007).
//   - Dotted version vectors: the README of github.com/ricardobcl/Dotted-Version-Vectors.
//   - Riak's lost writes: issue 679 and pull request 1094 of github.com/basho/riak_kv.
package dynamo
