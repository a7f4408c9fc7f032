// Package broadcast models six algorithms that send a message to every process in a group. A process receives a message from the network,
// may keep it in a hold-back queue, and then delivers it to the application. A correct process is one that never crashes.
//
// # Guarantees
//
// No algorithm delivers a message twice, or one that was never broadcast. The rest depends on the parameter algorithm:
//
//   - best-effort sends one copy to each process. Validity: every correct process delivers what a correct process broadcasts.
//   - reliable relays each message on first receipt (eager reliable broadcast). It adds agreement: if one correct process delivers a
//     message, all do.
//   - uniform delivers a message once a majority has relayed it (majority-ack). It adds uniform agreement, which also counts deliveries
//     by processes that then crash. It needs a correct majority.
//   - fifo is reliable, and delivers each sender's messages in the order of their sequence numbers.
//   - causal is reliable, and uses vector clocks to deliver a message after all that happened before it. That implies FIFO order.
//   - sequencer sends each message to n1, which assigns its position. It guarantees total order, but not FIFO order. If n1 crashes,
//     validity and agreement can fail. Fault-tolerant total order broadcast is equivalent to consensus: see raft.
//
// Every property is checked under every algorithm. A violation of one that is not guaranteed is reported, and the run continues. Validity
// and both kinds of agreement say what happens eventually, so they are checked whenever no message is in flight.
//
// # Data anomalies
//
// The metric lost-writes counts the broadcasts that no correct process has delivered or ever can, even if a process delivered one before
// it crashed. Under uniform, a broadcast has succeeded only once its sender has delivered it, so until then it can't be lost. A message
// that reaches only some correct processes violates agreement instead.
//
// The metric duplicate-writes counts those that a process has delivered twice. Nothing is read, and a broadcast that is refused sends
// nothing, so the other kinds are not counted.
//
// # Simplifications
//
//   - Links are perfect: they may reorder messages, but lose them only if the sender or the receiver crashes. Nothing is retransmitted,
//     so dropping a message between correct processes can violate validity.
//   - Crashes are permanent. A restarted process stays out of the group.
//   - A process remembers the order of its last 32 deliveries, and total order is checked over those.
//
// # Sources
//
//   - Cachin, Guerraoui and Rodrigues, Introduction to Reliable and Secure Distributed Programming, 2nd edition, 2011, chapter 3.
//   - Kleppmann, Distributed Systems, lecture notes, University of Cambridge, "Delivery order" and "Broadcast algorithms".
package broadcast
