// Package gfs models the Google File System, a distributed file system for large, append-heavy workloads and the design on which HDFS is
// based. It follows the 2003 paper and does not run Google's code.
//
// # Guarantees
//
// The state of a file region after a mutation follows Table 1 of the paper (§2.7.1, §3.3):
//
//   - A successful write with no concurrent writers leaves the region defined: every replica has the complete write.
//   - Concurrent successful writes leave it consistent but possibly undefined: all replicas are identical, but may mix fragments of the
//     writes.
//   - A failed mutation leaves it inconsistent: replicas may differ.
//   - A record append is atomic and at least once. The whole record is on every replica, at an offset that GFS chooses. Padding and
//     duplicates from failed attempts may appear between records.
//
// Reads can be stale, because clients cache chunk locations and may read from a stale replica.
//
// # What is modeled
//
// Files and chunks. There is one file, split into 64 MB chunks. Each chunk is drawn as 8 cells of 8 MB.
//
// Writes. A write follows the seven steps in Figure 2 of the paper. The client gets the primary and secondary replicas from the master,
// pushes the data along a chain of replicas, and sends a write request to the primary. The primary assigns a serial order to all mutations
// of the chunk. A write that straddles a chunk boundary is split into two writes (§3.1).
//
// Record appends. A record is at most a quarter of a chunk. If it doesn't fit, the primary pads the chunk and the client retries on the
// next one.
//
// Stale replica detection. Chunkservers report their chunks to the master (§2.6.2). Each new lease increments the chunk version number, and
// every replica records it before any client is notified. A replica with an older version is stale and is deleted (§4.5).
//
// # Our design choices
//
//   - A lease is timed from one of the primary's heartbeats (see package lease). It covers every chunk for which that chunkserver is the
//     primary.
//   - If a replica doesn't acknowledge a new version, the master drops it and increments the version again for the others. If that replica
//     was the intended primary, the master first waits for its lease to expire.
//   - The master persists the possible lease holders and the versions that it has issued, so it can resume immediately after a restart.
//   - A chunk is cloned at a version that no client knows, so it can't be mutated during the copy.
//   - Messages are named after the steps in the paper. The acknowledgment of a data push travels back along the chain.
//
// # Simplifications
//
//   - Re-replication runs only on the re-replicate command. The real master starts it automatically.
//   - The namespace and its locks, snapshots, master replication, checksums and rack awareness are not modeled.
//   - The metric duplicate-writes counts only appended records, because a retried write goes to the same offset. A mutation
//     counts as failed-but-applied if its client gave up, and any part of it is on an up-to-date replica or has been read.
//
// # Injectable bugs
//
//   - grants-anew: the master reassigns an unresponsive primary's lease before it expires, so a chunk has two primaries.
//   - no-versions: the master doesn't increment chunk version numbers, so a stale replica passes as up to date.
//   - no-padding: a record that doesn't fit in the chunk is truncated.
//
// # Sources
//
// Ghemawat, Gobioff and Leung, "The Google File System" (SOSP 2003).
package gfs
