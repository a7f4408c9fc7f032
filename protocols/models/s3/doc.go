// Package s3 models Amazon S3, an object store used for backups, media and data lakes. It covers erasure coding, background repair and
// strong read-after-write consistency. The model follows what Amazon has published and fills in the rest; it does not run Amazon's code.
//
// # Guarantees
//
//   - Strong read-after-write consistency: a GET or LIST that starts after a PUT or DELETE is acknowledged reflects that write.
//   - If two PUTs to the same key are concurrent, the last writer wins.
//   - An object is readable as long as enough of its shards survive.
//
// # What is modeled
//
// Erasure coding. An object is split into k data shards, from which a Reed-Solomon code computes m parity shards. Any k of the k+m shards
// can reconstruct it. Disks store shards by ID and use checksums to detect corruption. Scenario files and messages call a shard a piece.
//
// Metadata caching. Object metadata is stored in a persistence tier with caches in front of it. Until December 2020, a write could go
// through one cache while a read hit another and returned stale data (consistency=eventual). Since then, a witness has been notified of
// every write. It acts as a read barrier: a cache checks with it before serving an entry.
//
// # Our design choices
//
//   - S3's coding parameters are not public. The default of 6 data and 3 parity shards is the RS-6-3 policy of HDFS.
//   - The persistence tier is a single node, the index, which orders all writes.
//   - The index also scrubs the disks and has them rebuild missing shards. Each round checks at most 500 objects. After the scrub command,
//     or a round that started a repair, the remaining rounds run back to back.
//   - A PUT keeps the data and parity settings with which it was issued. Its shards go to fixed disks, so it fails while more of those
//     disks are down than the parameter missing allows.
//   - A front end tries disks that have timed out last. A client stays with the front end that responded to its retry.
//   - Vogels does not say when the witness is notified. Here a front end notifies it twice: before it commits to the index, and again
//     before it acknowledges the write. A cache entry is valid if the witness's write count is unchanged and no write is in flight. Nothing
//     is cached for a key while a write to it is in flight.
//   - S3's witness keeps its state in memory. This one persists it, so that it still knows the in-flight writes after a crash. While it is
//     down, reads go to the index and writes block.
//   - Client messages are named after HTTP requests and status codes. The names of internal messages are ours.
//
// # Simplifications
//
// Versioning, multipart uploads, storage classes and access control are not modeled. Duplicate writes are not counted, because the index
// deduplicates requests by ID.
//
// # Injectable bugs
//
//   - tells-late: the witness is notified only after the commit. One client can read the new object, and another then reads the old state.
//   - tells-early: the witness is notified only before the commit. A front end can cache the old state and keep serving it.
//   - index-first: an object is committed to the index before its shards are stored.
//   - no-checksums: disks don't verify checksums, so a GET can return corrupt data.
//
// # Sources
//
//   - Amazon S3 User Guide: "Amazon S3 data consistency model" and "Data protection".
//   - Warfield, "Building and operating a pretty big storage system called S3" (2023), for erasure coding.
//   - Bornholt et al., "Using Lightweight Formal Methods to Validate a Key-Value Storage Node in Amazon S3" (SOSP 2021), for storage nodes.
//   - Vogels, "Diving Deep on S3 Consistency" (2021), for the caches and the witness.
package s3
