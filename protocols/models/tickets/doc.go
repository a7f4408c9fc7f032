// Package tickets models a single server that sells tickets, and clients that retry when they get no response. It is a minimal example of
// partial failure: after a timeout, the caller cannot tell whether its request was executed.
//
// # Guarantees
//
// Each request is executed at most once, however many times it arrives. It carries a request ID chosen by the client, which the office logs
// with the sale. A duplicate request gets the same ticket again.
//
// # What is modeled
//
//   - The network can lose, duplicate and reorder messages.
//   - The office takes some time between logging a sale and sending the ticket.
//   - Both sides can crash. The office recovers from its log, but a client forgets its pending purchase.
//
// # Simplifications
//
// Tickets cannot be returned, and the log is never compacted.
//
// # Audit
//
// The audit counts lost and duplicated sales. There are no reads.
//
// # Injectable bugs
//
//   - ignores-numbers: the office ignores request IDs, so a client that retries buys a second ticket.
//
// # Sources
//
//   - Waldo, Wyant, Wollrath and Kendall, A Note on Distributed Computing, 1994, §4.3.
package tickets
