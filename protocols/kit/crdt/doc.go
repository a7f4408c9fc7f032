// Package crdt implements state-based conflict-free replicated data types (CRDTs). Each type's Merge is commutative, associative and
// idempotent, so replicas that have merged the same changes have the same value without agreeing on an order. The names follow "A
// comprehensive study of Convergent and Commutative Replicated Data Types" (Shapiro, Preguiça, Baquero and Zawirski, INRIA RR-7506, 2011).
//
//	GCounter     grow-only counter: one count per replica, merged by maximum
//	PNCounter    two GCounters, for increments and decrements
//	LWWRegister  keeps the write with the latest timestamp
//	MVRegister   keeps all concurrent writes
//	LWWSet       contains an item if its latest change is an add
//	ORSet        a remove cancels only the adds that it has seen; needs no tombstones, as in "An optimized conflict-free
//	             replicated set" (Bieniusa et al., arXiv:1210.3368, 2012)
//
// Values are immutable plain data: every method returns a new value. CRDTs can't enforce an invariant across replicas, such as a count that
// never goes below zero.
package crdt
