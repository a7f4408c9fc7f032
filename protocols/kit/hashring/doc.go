// Package hashring implements consistent hashing and related ways to map keys to nodes. The mapping depends only on hashes, so all callers
// with the same node list agree on it. It is a building block for engines, not a protocol.
//
//   - A Ring gives each node any number of tokens (Place), which Dynamo and Cassandra call virtual nodes. A key belongs to the node with
//     the next token: Karger et al., "Consistent Hashing and Random Trees" (STOC 1997). The caller supplies the hash function; MD5, Murmur3
//     and FNV1a are provided.
//   - Room and Ring.Place bound each node's load: Mirrokni, Thorup, Zadimoghaddam, "Consistent Hashing with Bounded Loads" (SODA 2018).
//   - Jump needs no ring and no memory: Lamping, Veach, "A Fast, Minimal Memory, Consistent Hash Algorithm" (2014).
//   - Slot computes a key's Redis Cluster hash slot.
package hashring
