// Package bigtable models Bigtable, Google's distributed storage system for structured data and the design behind HBase. A table's rows
// are sorted by key and split into ranges called tablets, each served by one tablet server. This is a model of the 2006 paper.
//
// # Guarantees
//
//   - Reads and writes of a single row are atomic (§2). There is no guarantee across rows.
//   - An acknowledged write survives the failure of its tablet server.
//   - Each tablet has at most one server at a time, enforced by that server's lock in Chubby (§5.2). This assumes bounded clock drift.
//
// Writes are not exactly-once: a client that times out retries, so a write can be applied twice, and overwrite a later one.
// The metric duplicate-writes counts the writes that were appended to a commit log more than once.
//
// # What is modeled
//
// Writes and compactions. There is one table. A tablet server appends each write to its commit log in GFS, then applies it to the
// memtable. Minor, merging and major compactions produce SSTables (§5.4, package sstable), with Bloom filters on row and column (§6).
//
// Tablet location. A client finds a tablet through a three-level hierarchy: a file in Chubby, the root tablet and METADATA. It caches
// locations and discovers a stale entry only on a miss (§5.1). The root and METADATA tablets can move like any other.
//
// Tablet assignment. The master polls each tablet server for the status of its lock. If a server has lost its lock or doesn't respond,
// the master acquires the lock, deletes the server's file and reassigns its tablets. After a restart, the master rebuilds the assignments
// from Chubby, the tablet servers and METADATA (§5.2).
//
// Moving a tablet. The source server flushes the memtable, stops serving, and flushes again, so the destination has no log to replay (§6).
//
// # Simplifications and differences
//
//   - The master seals a server's commit log in GFS before it deletes the server's file. The paper doesn't describe this step. Without it,
//     a server that pauses past its lease could log and acknowledge a write after other servers have replayed the log.
//   - A tablet's list of SSTables and its redo point are stored in GFS. The paper stores them in METADATA.
//   - GFS extracts a tablet's records from the commit logs. In the paper, tablet servers sort the log, coordinated by the master.
//   - A merging compaction combines the memtable with all SSTables except the oldest. One that starts automatically also
//     leaves out the older SSTables from the first that has over 64 cells and over 6 times as many as all newer data. The paper
//     gives no policy.
//   - A tablet splits only on command, and the master updates METADATA. In the paper, the tablet server does both on its own.
//   - There is one METADATA tablet and one master, which needs no master lock. Chubby and GFS are single nodes with durable disks.
//   - Messages are named after the steps in the paper.
//   - Client-assigned timestamps, locality groups, access control, scan and block caches, the second log writer and single-row
//     transactions are not modeled.
//
// # Simulation cost
//
// Tablets don't split on their own, and each has a limited number of SSTables, so write amplification grows with the number of
// distinct cells. With the default settings it is about 13 after 3,000 new rows. With a limit of two SSTables, every flush
// rewrites all but the oldest, and cost grows quadratically.
//
// # Injectable bugs
//
//   - drops-early: a merging compaction drops deletion markers, so deleted data can reappear.
//   - serves-on: a tablet server keeps serving after it loses its lock.
//   - skips-log: a server that takes over a tablet does not replay the commit log.
//   - log-stays-open: a failed server's commit log is not sealed before it is replayed.
//
// # Sources
//
// Chang et al., "Bigtable: A Distributed Storage System for Structured Data" (OSDI 2006). Section numbers refer to this paper.
package bigtable
