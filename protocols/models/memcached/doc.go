// Package memcached models memcached, a cache that keeps keys and values in memory, and a client library for it. It follows memcached's
// protocol document and source, but does not run them. Servers don't know of each other: each client hashes a key to one of them.
//
// # Guarantees
//
//   - A hit returns the last value that the server stored for the key, unless that was deleted or has expired.
//   - Each command is atomic. A write or a delete invalidates the key's earlier CAS tokens and leases.
//   - Nothing is sure to stay. Eviction or a crash can remove any item, including a lock or a counter.
//   - The cache knows nothing of the database behind it, so a hit can be a stale read.
//
// # Commands
//
//   - get returns a value or a miss, and gets adds the item's CAS token.
//   - set stores a value (STORED). With noreply=true the client doesn't wait, so the command succeeds even if the server is down.
//   - add stores a value only if the key is missing, and otherwise fails with NOT_STORED. With a ttl, that makes a lock.
//   - cas stores a value only if the item still has the token. It fails with EXISTS if the item has changed, or NOT_FOUND if it is gone.
//   - delete returns DELETED or NOT_FOUND. Both are successes.
//   - incr and decr return a counter's new value. decr stops at 0, and incr wraps at 64 bits. They create a missing counter with the given
//     ttl, as if it had been 0, and later commands don't extend that TTL: this is a fixed-window rate limiter. In memcached it is the meta
//     arithmetic command with the flags N and J. With must-exist=true they fail with NOT_FOUND, as the classic commands do.
//   - fetch is not a memcached command, but a cache-aside read for loads: it gets a key, and after a miss it recomputes the value and sets
//     it. If the server doesn't answer, it recomputes without storing. With leases=true it uses a lease, and polls every 20 ms while it waits.
//
// The stage draws recomputations as queries to a database if recompute or leases is set. The database is not a node, and has no limit.
//
// # Expiry and eviction
//
// Expiry is lazy: an expired item stays in memory until a command names it or its room is needed. A full server evicts the least recently
// used (LRU) item. Reads, successful writes and a failed add count as uses.
//
// # Leases
//
// A lease prevents two problems of cache-aside. In a thundering herd, many clients miss one key and all recompute it. In a stale set, a
// slow reader stores a value that it read from the database before a writer changed it and deleted the key.
//
// When lease-get misses, the server stores a placeholder for lease-ttl and returns its CAS token as the lease (the flag W). Other clients
// fail with the flag Z, and should retry shortly. lease-set stores a value only if the lease is still valid, which it isn't after a delete.
// It is cas, except that the command succeeds either way: the reader can still use its value once.
//
// delete with stale-for= keeps the old value and marks it as stale (the flag X). The next lease-get gets the lease, and the others get the
// stale value instead of waiting.
//
// In memcached these are the meta commands mg with N, ms with C, and md with I and T. Facebook's leases also limit each key to one token
// every 10 s; here, as with the meta commands, a new lease is available right after a delete.
//
// # Failures
//
// A server that crashes loses its items and statistics. Its token counter starts again too, so a token from before the crash can match a
// new item by chance. Requests to a crashed server fail at once, and those to a paused or unreachable one fail after timeout. Either way
// the client can't tell whether a write took effect. It doesn't retry, and doesn't move the key to another server.
//
// # Data anomalies
//
// The metric stale-reads counts hits on a value that an acknowledged write or delete of that key had replaced. That happens after a set
// with noreply=true that is late or never arrives, and after a delete with stale-for=. A miss is never stale. It does not check a fetch
// with keys=, or a number once an incr or decr of its key has no result. Whether a hit matches a database is for a system to count.
//
// Lost writes are not counted, because a cache doesn't promise to keep one. Neither are duplicates, since clients never retry, nor failed
// writes that took effect, since an eviction or a later increment leaves no trace of them.
//
// # Simplifications
//
//   - Capacity is a number of items in one exact LRU list. Memcached limits bytes, and has a segmented LRU for each slab class and a
//     crawler that removes expired items in the background.
//   - TTLs are exact. Memcached counts whole seconds, so an item can expire up to a second early.
//   - A placeholder counts as a miss, and so does a read that gets a lease. Memcached returns a placeholder as an empty value.
//   - The server list is fixed, and a key's server is its hash modulo their number. The sharding engine has consistent hashing.
//   - There is no multi-key get, replace, append, prepend, touch or flush_all.
//
// # Injectable bugs
//
//   - delete-keeps-lease: a delete leaves a placeholder in place, so the lease holder's stale set succeeds.
//   - incr-keeps-cas: a counter keeps its token when it changes, so a cas overwrites an increment.
//
// # Sources
//
//   - Memcached's doc/protocol.txt, do_store_item and do_add_delta in memcached.c, and the meta commands in proto_parser.c.
//   - Nishtala et al., "Scaling Memcache at Facebook" (NSDI 2013), section 3.2.1, of which we read only quoted excerpts.
package memcached
