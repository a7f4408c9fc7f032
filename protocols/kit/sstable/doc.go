// Package sstable implements a log-structured merge (LSM) tree: recent writes are in a memtable, and older ones in immutable sorted tables
// (SSTables). It is a building block for engines, not a protocol. It persists nothing; each engine provides its own commit log and files.
//
//   - A Store is one server's memtable and SSTables.
//   - A read checks the memtable and every SSTable that a Bloom filter (Filter) does not rule out: Bloom, "Space/Time Trade-offs in Hash
//     Coding with Allowable Errors" (CACM 1970).
//   - Store.Compact merges the memtable and some SSTables into one. The caller decides which cells to drop. A tombstone is safe to drop
//     only if no SSTable outside the compaction holds the data that it deletes; otherwise that data reappears.
//
// The terms follow Chang et al., "Bigtable: A Distributed Storage System for Structured Data" (OSDI 2006), §5.3 and §5.4.
package sstable
