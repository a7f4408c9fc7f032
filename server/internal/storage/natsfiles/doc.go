// Package natsfiles reads the data directory of a release that embedded NATS. It changes nothing.
//
// Such a directory has:
//
//	jetstream/$G/streams/NAME/msgs/N.blk    a stream's messages and tombstones, each with a checksum, in the order of their writing
//	jetstream/$G/streams/NAME/msgs/index.db which messages were live at the last stop, or up to two minutes before a crash
//	inventory                               the last release's own list of its writes and purges, with copies of small documents
//	damaged/TIME-ID/                        the bytes that one of its repairs removed, and a report
//
// The blocks also hold replaced and deleted messages, so an intact message is not necessarily a current one. Damage leaves a hole in a
// stream, and the hole may have held what replaced it. [Open] therefore looks for a witness for each hole: an index that was written
// after it, or an inventory that is intact and reaches it. A witness names what is missing, and those subjects are read as lost.
//
// A hole without a witness puts everything before it in doubt. Room logs end there. For documents, only the last versions that survive
// can be read: see [Store.Risks]. A missing block or end of a block looks like
// NATS's own deletions if no file tells otherwise.
//
// The formats are those of nats-server 2.15, which all of those releases used, without compression or encryption.
package natsfiles
