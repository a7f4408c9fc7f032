// Package copysets models replica placement in a storage cluster, and the data that is lost when some machines fail to come back after a
// power outage. A copyset is a set of machines that stores all replicas of a chunk. Data is lost when a whole copyset fails.
//
// # Guarantees
//
// The replicas of a chunk are on different machines.
//
// # What is modeled
//
// Random placement picks machines independently for each chunk. With enough chunks, almost every combination of machines is a copyset.
//
// Copyset replication splits a few random permutations of the machines into copysets, and stores each chunk on one of them. An outage
// rarely destroys a whole copyset, but loses more chunks when it does. More permutations increase the scatter width: the number of machines
// that share a machine's chunks and can help re-replicate them.
//
// The master computes both placements and uses one, so the power-cut command can compare them on the same random outages. The command only
// calculates the losses. To see a loss happen, crash the machines.
//
// The metric lost-writes counts chunks that are on no disk, including the disks of crashed machines. Duplicate writes and stale reads are
// not counted.
//
// # Simplifications
//
//   - If the number of machines is not a multiple of the replication factor, the last machines in a permutation are in none of its copysets.
//   - Re-replication, racks and adding machines are not modeled.
//
// # Injectable bugs
//
//   - same-machine: random placement can put two replicas of a chunk on the same machine.
//
// # Sources
//
// Cidon, Rumble, Stutsman, Katti, Ousterhout and Rosenblum, "Copysets: Reducing the Frequency of Data Loss in Cloud Storage" (USENIX ATC
// 2013).
package copysets
