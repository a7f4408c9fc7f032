// Package zookeeper models Apache ZooKeeper 3.9, a coordination service that stores a tree of znodes, used here as a service registry. It
// includes Zab, ZooKeeper's atomic broadcast protocol. Constants, states and messages have ZooKeeper's names, but the model does not run
// ZooKeeper's code.
//
// # Guarantees
//
//   - All servers apply the same transactions in the same order, and an acknowledged write is never lost.
//   - An ephemeral znode is deleted when its session ends. A session expires if the ensemble does not hear from the client within the
//     session timeout.
//   - A watch is a one-time trigger. A client receives the watch event before it sees the new data.
//   - A read is served by a single server and may be stale, unless the client calls sync first.
//   - A server that is not part of a quorum serves no clients.
//
// # What is modeled
//
// Leader election. A server in the LOOKING state votes for the server with the highest epoch, then the highest last zxid, then the highest
// ID.
//
// Discovery. The prospective leader collects its followers' accepted epochs and proposes a higher one. Each follower accepts it and reports
// its current epoch and last zxid. If a follower is ahead of the leader, the leader steps down.
//
// Synchronization. The leader sends each follower the transactions that it is missing. The follower logs them first, and only then updates
// its currentEpoch.
//
// Broadcast. The leader proposes each transaction and commits it once a quorum has logged it.
//
// The metric lost-writes counts only creates. An instance repeats its registration if the servers have forgotten it, so that counts only
// while they refuse the instance for having seen a later zxid than theirs.
//
// The metric stale-reads counts lookups that return an instance after its deregistration was
// acknowledged, but not those that miss a registration. failed-but-applied counts the committed creates that returned
// ConnectionLoss. Duplicate writes are not counted.
//
// # Simplifications
//
//   - The leader logs a transaction before proposing it; ZooKeeper does both in parallel.
//   - A leader that loses its quorum steps down immediately; ZooKeeper does so at the next tick.
//   - Two servers share one connection for the election and for replication; ZooKeeper has one for each.
//   - A client that moves to another server reads again; ClientCnxn has the server check its watches instead.
//   - Session timeouts are rounded up to whole ticks.
//   - /service-b/instances and its parent always exist.
//   - A follower abandons a silent leader after 5 s (not a ZooKeeper setting) until it has an epoch, then after init-limit ticks, and after
//     sync-limit ticks once it is serving.
//   - A lookup without a connection fails when it times out; ClientCnxn fails it with ConnectionLoss as soon as a connection attempt fails.
//   - Not modeled: znode data and versions, sequential and container znodes, TTLs, ACLs, observers, snapshots on disk, reconfiguration,
//     local sessions and read-only mode.
//
// # Injectable bugs
//
//   - epoch-first: a follower persists the new epoch before the transactions that it is missing. If it crashes between the two writes, it
//     restarts with the latest epoch but an incomplete log. It then wins the election and makes other servers truncate committed
//     transactions. ZooKeeper had this bug until 2024 (ZOOKEEPER-4643; apache/zookeeper pull requests 2028, 2111 and 2152). The model
//     checker finds this run, and finds none with the corrected order.
//   - forgets-epoch: a server does not persist its accepted epoch.
//   - skips-ackepoch: a new leader does not check whether a follower has a more recent history.
//   - watch-later: a caller reads first and sets its watch in a separate request.
//   - expires-alone: a server expires a disconnected client's session locally, without a transaction.
//
// # Sources
//
//   - The ZooKeeper Programmer's Guide: Time in ZooKeeper, ZooKeeper Sessions, and Ephemeral Nodes.
//   - ZooKeeper's source: FastLeaderElection, Leader and Learner (servers), ExpiryQueue (sessions) and ClientCnxn (clients).
//   - Zab: Junqueira, Reed and Serafini, DSN 2011.
package zookeeper
