// Package paxos is a model of single-decree Paxos, the consensus algorithm that lets servers agree on one value despite crashes and
// lost messages. It follows section 2 of Lamport's "Paxos Made Simple" (2001). Chubby and Spanner are built on Paxos.
//
// # Guarantees
//
// At most one value is chosen, only a proposed value is chosen, and servers learn only the chosen value. This holds even if messages
// are lost, duplicated or reordered and servers crash, as long as disks keep what was persisted.
//
// Liveness is not guaranteed: two dueling proposers can preempt each other forever (section 2.4). Randomized backoff makes that unlikely.
//
// # The stage
//
// A server that proposes is drawn twice, as a proposer and as an acceptor. The table of ballots is built from every acceptance so far,
// so a chosen value stays chosen there after its acceptors have moved on to higher ballots. With hide-crashed, the page shows only what
// the running servers could find out, until one of them learns the value.
//
// # Open outcomes
//
// A state is bivalent if two different values can still be learned, and univalent if only one can. The player's Outcomes tool and
// quorumlab check --outcomes show which, for the current state and after each pending message and timeout. The scenario bivalent stays
// bivalent without any fault, like the run that Fischer, Lynch and Paterson construct in their impossibility proof (1985).
//
// A value counts as open once the model checker has found a run that learns it. It is ruled out if no ballot that has started can
// still get a quorum for it, and no quorum of promises can make a new ballot propose it. With an injected bug, that rule is not used.
//
// # What is modeled
//
//   - Every server is a proposer, an acceptor and a learner (section 2.5).
//   - A proposal number is called a ballot, as in "The Part-Time Parliament" (1998). Servers use disjoint ballots: with three servers,
//     n1 uses 1, 4, 7 and so on, and n2 uses 2, 5, 8.
//   - Both phases use the paper's messages, plus the rejections (Nack) that it recommends at the end of section 2.2.
//   - Acceptors send Accepted to all servers, or only to the proposer (section 2.3).
//   - A learned value is kept in memory only. After a crash, a server learns it again from later Accepted messages or by proposing.
//   - A server added during a run is only a learner. It polls the others until one reports the chosen value.
//
// # Simplifications
//
// There is no distinguished proposer, and the set of acceptors is fixed. To choose a sequence of values, use multi-paxos.
//
// # Injectable bugs
//
//   - forgets-promise: an acceptor does not persist its promises.
//   - ignores-votes: a proposer ignores the accepted values reported in promises and proposes its own.
//   - half-quorum: half of the acceptors count as a quorum.
//
// # Verification
//
// A test checks every step of random runs against package paxosspec, which models the TLA+ specification.
package paxos
