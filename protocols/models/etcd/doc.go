// Package etcd models etcd 3.6, a strongly consistent key-value store, used as a service registry and for locks. Consensus runs on the real etcd/raft
// library, through package raft. The rest of the server and the clients are a model with etcd's names, defaults and rules.
//
// # Guarantees
//
//   - All servers apply the same key changes in the same order.
//   - A key that is attached to a lease is deleted when the lease expires or is revoked.
//   - A watch delivers every event from its start revision onward. If that revision has been compacted, the watch fails with an error.
//   - Lookups are linearizable, so they fail on the minority side of a network partition. With consistency=serializable, a server responds
//     from its local state, which may be stale.
//
// # What is modeled
//
// Leases. An instance requests a lease, puts its key with that lease, and sends a keepalive every third of the TTL. Keepalives do not go
// through the Raft log: only the leader tracks expiry. It checks for expired leases every 500 ms and revokes them through the log. A new
// leader does not know when each lease was last renewed, so it resets every lease to its full TTL plus one election timeout. The minimum
// TTL is 1.5 election timeouts, rounded up to whole seconds.
//
// Watches. A caller lists all keys once and watches from the next revision. If it loses its server, it keeps using its cached list and
// resumes the watch on another server. A server that has had no leader for 3 election timeouts closes its clients' streams, as clients
// request with WithRequireLeader.
//
// Locks. A node of the role application, of which there are none by default, runs clientv3's concurrency package. The commands lock, try-lock and
// campaign start a session: a lease with keepalives. Each puts the key NAME/LEASE in a transaction, and the key with the lowest create
// revision holds the lock. Every other session watches the key just before its own. A lock then checks that its key still exists, but a
// campaign does not. The result is the key's create revision, which is a fencing token. A put with token= succeeds only while that key exists.
//
// A session ends when its lease is gone, or when no keepalive has been acknowledged for a TTL. A waiting command then fails. Nothing
// interrupts a holder, so after a pause two clients can believe that they hold one lock: see the goal holders.
//
// Raft elections. With pre-vote=false, a server that is cut off keeps increasing its term, and deposes the leader when it returns.
//
// Connections. gRPC raises a keepalive time below 10 s to 10 s, so with the defaults a client leaves a silent server 16 s after it last
// received data. It retries pending lookups on the next server.
//
// The metric lost-writes counts only registrations, and only while there is a leader. One that the servers have forgotten usually comes
// back, because its next keepalive fails. It is lost if they have given its lease ID to another instance, so that keepalives succeed. That
// needs the model's reused IDs: see below. The metric stale-reads counts lookups that return an instance after its deregistration was
// acknowledged, but not those that miss a registration. Duplicate writes are not counted.
//
// # Simplifications
//
//   - A client pings even a busy connection; gRPC pings only an idle one.
//   - After a refused connection, a client waits 500 ms. gRPC backs off exponentially, so the model reconnects sooner after a long outage.
//   - A lease's ID is the index of its log entry; etcd generates one.
//   - A client uses one server at a time; clientv3 balances requests across all reachable servers.
//   - A leader that was paused does not confirm its leadership before it renews a lease.
//   - Each lock has its own session, and unlock and resign revoke its lease instead of first deleting the key. A command for a lock that
//     the client already holds returns without asking a server.
//   - Not modeled: other transactions, Proclaim and Observe, reads at past revisions, membership changes, snapshots, lease checkpoints,
//     progress notifications, automatic compaction and authentication.
//
// # Injectable bugs
//
//   - revokes-alone: the leader deletes an expired lease's keys locally, without going through the Raft log.
//   - forgets-revision: a watch starts at the server's current revision instead of the last one that the caller saw.
//
// # Sources
//
//   - The server: lessor.go, v3_server.go, watchable_store.go and interceptor.go.
//   - clientv3: lease.go and watch.go, and session.go, mutex.go, election.go and key.go in concurrency.
//   - etcdctl: ctl.go.
//   - The documentation: "etcd API guarantees".
package etcd
