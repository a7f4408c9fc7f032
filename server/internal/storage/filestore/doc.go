// Package filestore checks, repairs and copies the files of the embedded NATS server.
//
// Left to itself, NATS recovers from damage by discarding data without a log line: it cuts a block off at the first bad record, and
// doesn't notice a missing block. It also revives overwritten revisions of a purged key after a crash, and applies a stream's max_age
// before a client can change it. So [Repair] runs before each start, and leaves NATS only files that it recovers completely.
//
// A data directory has:
//
//	jetstream/$G/streams/NAME/meta.inf      a stream's configuration, with its checksum in meta.sum
//	jetstream/$G/streams/NAME/msgs/N.blk    its messages; NATS appends to a block or replaces it, and never edits it
//	jetstream/$G/streams/NAME/msgs/index.db a summary of the blocks, which NATS rebuilds if it is missing or stale
//	inventory                               what the streams should contain; see [Inventory]
//	damaged/TIME-ID/                        the bytes that one repair removed, and its report
//
// The layout under jetstream follows server/filestore.go in nats-server 2.15. It is not a public interface, so this package's tests
// run against the real server. The streams must be neither compressed nor encrypted.
package filestore
