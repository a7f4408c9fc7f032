// Package consul models HashiCorp Consul, a service registry with health checks, sessions and locks. It follows Consul 1.21 with
// hashicorp/raft 1.7. It does not run Consul's code.
//
// # Guarantees
//
//   - Servers that have applied the same log entries have the same catalog.
//   - An agent's local state is authoritative: where the catalog differs, anti-entropy corrects the catalog.
//   - In the catalog, a lock is held only by a valid session. Locks are advisory, so two instances can both believe that they hold one.
//
// # What is modeled
//
// Agents and anti-entropy. Each node runs one service instance and an agent that checks its health. The agent syncs a change to the catalog
// immediately and runs a full sync every 1 to 2 minutes. A failed update is not retried until then. A failed full sync is retried after 15
// to 30 s.
//
// Gossip. The serfHealth check reports whether the agent itself is alive. The leader sets it from the gossip pool, which is package swim
// plus Serf's attempts to reconnect to failed members. A query for passing instances returns only those whose checks all pass.
//
// Consistency modes. The servers replicate the catalog with Raft (package raftsmall). Any server accepts a request, and forwards it to the
// leader unless it is a stale read.
//
//   - stale: any server responds, once it has heard from a leader.
//   - default: the leader responds, relying on its lease. It stops serving after half the minimum election timeout without contact with a
//     quorum.
//   - consistent: the leader first verifies its leadership with a quorum.
//
// Blocking queries. A blocking query returns when the data is newer than the index in the request, or when its wait time expires. Callers
// use these queries to keep their lists current, and back off after each error as consul watch does.
//
// Sessions and locks. A session is valid while its node's serfHealth check passes. When it is invalidated, its locks can be acquired again
// after the lock-delay, which is measured on the leader's clock. The holder finds out through a blocking query, possibly after another
// instance has acquired the lock.
//
// # Failures
//
//   - A follower detects a silent leader after 1 to 3 heartbeat timeouts and requests pre-votes. Servers that still have a leader reject
//     them, so an election succeeds only once a majority has detected the failure: after 5 to 15 s with the defaults.
//   - A request that is forwarded to a crashed leader fails immediately. If there is no leader, the request is held for 7 s.
//   - A client switches servers if its server refuses the connection or has no leader. It leaves a silent server when the keepalive fails,
//     after up to 40 s. A real agent finds out sooner from Serf.
//
// The metric lost-writes counts lock acquisitions, and only while there is a leader. A registration that the servers have forgotten is not
// lost, because anti-entropy restores it. The metric stale-reads counts lookups that return an instance after its deregistration was
// acknowledged, but not those that miss a registration. Duplicate writes are not counted.
//
// # Configuration
//
// Parameters have Consul's names and defaults. raft-multiplier defaults to 5, as in Consul; the documentation recommends 1 for production.
// Connections send a keepalive every 30 s, as yamux does, and lost requests are then resent.
//
// # Simplifications
//
//   - Consul's leader steps down when its lease expires. Here it resumes serving if the other servers return before they elect a new
//     leader.
//   - The first election has no pre-vote.
//   - Gossip has no TCP fallback ping, so an agent whose UDP traffic is blocked flaps between failed and alive.
//   - Not modeled: ACLs, datacenters, DNS, prepared queries, streaming, the KV store except for locks, session TTLs, snapshots, the
//     servers' own catalog entries, longer anti-entropy intervals above 128 nodes, and consul leave.
//
// # Injectable bugs
//
//   - catalog-wins: when an agent and the catalog disagree, the agent adopts the catalog's status.
//   - stale-before-contact: a restarted server serves stale reads from its empty catalog (fixed by hashicorp/consul pull request 4554).
//
// # Sources
//
//   - Consul's documentation: Anti-Entropy Enforcement, Define Health Checks, Health check configuration reference, Consistency Modes,
//     Blocking Queries, Sessions and Distributed Locks, and Server Performance.
//   - github.com/hashicorp/consul: agent/ae/ae.go, agent/local/state.go, agent/checks/check.go, agent/config/default.go and
//     agent/consul/{leader,rpc,kvs_endpoint}.go.
package consul
