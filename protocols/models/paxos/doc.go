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
// # Decisions
//
// A person can make three decisions for a server, as in "decide n2 accept reject about=4". The subject is the ballot.
//
//   - promise, when a Prepare arrives: promise, reject, or conceal, which promises without reporting the accepted value. Only
//     concealing is unsafe. A promise for a lower ballot is harmless, because the server keeps its higher promise.
//   - accept, when an Accept arrives: accept or reject. Accepting a ballot below the server's promise is unsafe.
//   - value, when a proposer has a quorum of promises: own, reported (the value with the highest ballot, or its own if there is none),
//     or wait, for another promise or the timeout. Its own value is unsafe if that differs from the reported one.
//
// Rejecting and waiting are always safe, and only cost time. A proposer always promises and accepts its own ballot, and a request for
// what a server has just promised or accepted needs no decision. The open outcomes assume that all later decisions are the protocol's.
//
// In "Play a node", three people make these decisions through three staged rounds.
//
// # Verification
//
// A test checks every step of random runs against package paxosspec, which models the TLA+ specification.
package paxos
