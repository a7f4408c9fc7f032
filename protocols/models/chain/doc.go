// Package chain models chain replication, a protocol for strongly consistent storage. The servers form a chain: updates enter at the head
// and propagate to the tail, which acknowledges them and serves all queries.
//
// # Guarantees
//
// Operations are linearizable as long as one server with a full replica survives. This assumes reliable FIFO links and fail-stop servers:
// the master never mistakes a running server for a failed one, and a failed server never returns. The invariants use the paper's names.
// A server that restarts before the master has removed it stays in the chain with an empty history. The violations that follow are
// reported as not guaranteed, and the run continues.
//
// # What is modeled
//
// An update that has reached the tail is on every server. Each server keeps a Sent list of the updates that it has forwarded and the tail
// has not yet acknowledged. A master detects failures and reconfigures the chain:
//
//   - If the head fails, its successor takes over. Updates that only the old head had are lost, but none of them was acknowledged.
//   - If a middle server fails, the master tells its predecessor the new successor's last sequence number, and the predecessor resends the
//     rest of its Sent list.
//   - If the tail fails, its predecessor takes over. It already has every update that the old tail had.
//   - An added server copies the tail's state and becomes the new tail. Servers join one at a time.
//
// # Simplifications
//
//   - Queries wait during a state transfer. In the paper, the old tail serves them until the transfer completes.
//   - All keys share one update history, which is never truncated.
//   - The master is a single node that never fails. It represents a replicated service.
//   - A client resends its request when it is notified of a head or tail. It reuses the request ID, so no update is applied twice.
//   - Multiple chains and versioned reads from any server (CRAQ, 2009) are not modeled.
//
// # Injectable bugs
//
//   - forgets-sent: a server does not resend unacknowledged updates to its new successor.
//   - reads-anywhere: any server can serve a query, not only the tail.
//
// # Sources
//
// Van Renesse and Schneider, "Chain Replication for Supporting High Throughput and Availability" (OSDI 2004), section 3.
package chain
