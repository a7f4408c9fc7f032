// Package sharding models a key-value store that is partitioned across shards. Requests go through a router that holds the shard map, as
// in MongoDB, or clients route them directly, as in Redis Cluster. The model runs neither system's code.
//
// # Guarantees
//
//   - Each key is linearizable, even while it migrates to another shard.
//   - No single-key request is rejected because of a migration.
//   - Sums and transfers across shards are linearizable only with both transfers=atomic and sums=snapshot.
//
// # Partitioning
//
// The parameter by selects the scheme (see package hashring):
//
//   - range: contiguous key ranges.
//   - mod: the key's hash modulo the number of shards.
//   - slots: Redis Cluster's hash slots.
//   - ring: consistent hashing with virtual nodes. The parameter bound caps each shard's keys slightly above the average. The router then
//     records where each key is placed, and keys never migrate.
//   - jump: jump consistent hash.
//
// # Resharding
//
// A migration follows the steps in Redis's CLUSTER SETSLOT manual. The destination is set to importing, then the source to migrating. The
// source transfers its keys one by one. Finally the destination, and then the source, records the new owner.
//
// A request for a key that is in flight blocks. If the source doesn't have a key, it responds with an ASK redirect, which applies to that
// request only. An ASK carries the map version and is valid only during the migration that caused it.
//
// # Multi-key operations
//
// A sum is a scatter-gather query over all keys with a given prefix. It is broadcast to every shard, except with range partitioning, where
// the router targets only the shards whose ranges can contain the prefix, as MongoDB's does.
//
// By default a transfer is two independent writes, so a sum can see one without the other (read skew). With transfers=atomic, a transfer
// uses two-phase commit with the router as coordinator. That makes it atomic, but does not isolate it from sums.
//
// With sums=snapshot as well, shards use multi-version concurrency control (MVCC), as in Percolator. The router issues timestamps, shards
// keep older versions of each key, and a sum blocks on a key locked by a transfer that may commit before the sum's timestamp. Sums and
// atomic transfers are rejected during a migration.
//
// # Simplifications
//
//   - The model follows the Redis Cluster specification, not a particular release.
//   - Redis migrates one slot at a time. Here all keys with the same source and destination migrate together, because not every scheme
//     has slots.
//   - With via=client, a MOVED redirect updates only the slot that it names, which the specification allows. Jedis reloads all slots.
//   - After every second timeout, such a client also asks the router for the key's owner, much as Jedis reloads its slots after two
//     failures. Clients retry indefinitely and shards deduplicate writes, whereas Jedis gives up after maxAttempts.
//   - Shard replicas and failover, gossip of the shard map, and secondary indexes are not modeled.
//
// # Lost writes and stale reads
//
// A transfer counts as lost if either of its keys is gone; the amounts are not checked. Stale reads are not measured in a run with
// transfers, or with puts to keys that have a prefix. Duplicate writes are not counted, and no write fails: clients retry indefinitely.
//
// # Injectable bugs
//
//   - migrating-first: the source is set to migrating before the destination is set to importing.
//   - source-first: the source learns of the new owner before the destination does.
//   - keeps-writing: the source accepts writes to a key that is in flight.
//   - replaces: a key that is migrated twice overwrites newer writes at the destination.
//
// # Sources
//
//   - Redis Cluster specification, "Key distribution model", and the CLUSTER SETSLOT manual, "Redis Cluster live resharding explained".
//   - MongoDB Manual, "Targeted Operations vs. Broadcast Operations".
//   - Consistent hashing: Karger et al. (1997). Jump hash: Lamping and Veach (2014). Bounded loads: Mirrokni, Thorup and Zadimoghaddam
//     (2018).
//   - Percolator: Peng and Dabek (OSDI 2010), section 2.2.
package sharding
