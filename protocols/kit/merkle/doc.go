// Package merkle implements Merkle trees for anti-entropy: two replicas find the key ranges in which they differ by exchanging hashes
// instead of data. It is a building block for engines, not a protocol.
//
// A Tree has a root hash for a range of the ring, a hash for each half of that range, and so on down to the leaves. Subtrees with equal
// hashes can be skipped. A node that has both trees calls Differ, as in a Cassandra repair. Alternatively, two nodes can descend together,
// exchanging only the children of hashes that differ (Tree.Top, Tree.Below): DeCandia et al., "Dynamo" (SOSP 2007), §4.7.
//
// Each hash is the XOR of its children, as in Cassandra's utils/MerkleTree.java. Insertion order therefore does not matter, and adding a
// hash a second time removes it.
package merkle
