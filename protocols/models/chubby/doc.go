// Package chubby models Chubby, Google's distributed lock service, which GFS and Bigtable use to elect masters and store small amounts of
// metadata. A cell of replicas elects one master, which manages client sessions, locks and files. This is a model of the 2006 paper.
//
// # Guarantees
//
//   - According to the cell, a lock has at most one holder at a time (§2.4).
//   - The master does not end a session before its lease expires (§2.8).
//   - A server that checks sequencers accepts no write from a former holder once it knows of a later one.
//   - Reads of the cell's file are consistent, even when served from a client's cache (§2.7).
//
// Leases assume bounded clock drift (the drift parameter), and so does cache consistency. If the master's clock runs faster than the bound
// allows, it expires a lease that the client still trusts. A write then proceeds without invalidating that client's cache, and the client
// reads stale data. testdata/lease-expires-early.txt shows such a run.
//
// A holder is not guaranteed to know that it has lost a lock. Locks are advisory, so a paused client or a delayed message can act under
// a lock that another client now holds.
//
// # What is modeled
//
// Sessions. A client opens a session on first use and always has one KeepAlive outstanding, which the master holds for a while before it
// responds. When the client's local lease expires, the session is in jeopardy: the library blocks all calls, flushes its cache and looks
// for a master during a grace period of 45 s.
//
// Failover. A new master has a new epoch number and rejects calls from older epochs. It gives every session a full new lease, and serves
// no client calls until every session has acknowledged the failover or expired (§2.9).
//
// Sequencers. A lock holder gets a sequencer, a fencing token that contains the lock's generation number. The file server compares it
// with the newest one it has seen, and with checks=cell also asks the cell. With checks=none it does neither, so it can accept a stale
// write; such servers rely on the lock-delay, which is at most 1 min (§2.4).
//
// Caching. The cell stores one small file, which clients cache. A write blocks until every cached copy is invalidated (§2.7).
//
// # Simplifications
//
//   - The replicas use Raft (package raftsmall) instead of Paxos. Every call and KeepAlive goes through the log, whereas the paper's
//     master can respond on its own under a master lease. A cell with one replica has no log.
//   - A client times its lease from when it sent the KeepAlive (package lease), because it can't know how long the response was in flight.
//     The master therefore responds after a third of the lease instead of near its end.
//   - The file server acknowledges a retry of a write that it has accepted, even after a later holder's write. Across its own restart, it
//     remembers only the last write under each lock, and rejects a retry of an earlier one as stale.
//   - The messages between clients and the file server, and some between clients and the cell, have names that are not from the paper.
//   - Shared locks, directories, access control, ephemeral files, other events, proxies and partitioning are not modeled.
//
// # Lost writes and stale reads
//
// The metric lost-writes skips the cell's file during a failover, and while a crashed replica may have a newer log. The metric stale-reads
// covers only that file. A write counts as failed-but-applied if it took effect although its session expired. Duplicate writes are not
// counted.
//
// # Injectable bugs
//
//   - trusts: the file server accepts every write without checking its sequencer.
//   - forgets-leases: a new master ends the existing sessions because it has no record of their leases.
//   - ignores-jeopardy: a client keeps working and reading from its cache after its lease expires.
//
// # Sources
//
// Burrows, "The Chubby lock service for loosely-coupled distributed systems" (OSDI 2006). Section numbers refer to this paper.
package chubby
