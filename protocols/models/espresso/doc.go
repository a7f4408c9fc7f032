// Package espresso models Espresso, LinkedIn's partitioned document store. Each partition has one master and asynchronously replicated
// slaves, which gives timeline consistency where Voldemort, LinkedIn's key-value store, is only eventually consistent. This is a model and
// does not run LinkedIn's code. It keeps the terms master and slave from the paper and from Apache Helix.
//
// # Guarantees
//
//   - A partition has at most one master, and only the master accepts writes.
//   - Timeline consistency: every slave applies the same changes in the same order. A read from a slave may be stale, but it always
//     reflects a consistent prefix of the changes.
//   - An acknowledged write survives the failure of its master, unless commit=local.
//
// # What is modeled
//
// Replication. Changes flow from the master through a Databus relay, and slaves pull them from there. Each change has a system change
// number (SCN), which consists of a generation and a sequence number. Both start at 1, and SCNs are compared by generation first. Commits
// are semi-synchronous: a change commits once it is both on the master's disk and at the relay.
//
// Failover. Helix, the cluster manager, moves each replica between the states OFFLINE, SLAVE and MASTER. When a node fails, its replicas go
// offline and are not replaced. A slave drains the relay before it becomes the master.
//
// # Our design choices
//
// The sources leave these points open:
//
//   - Helix starts a new generation for each new master. Once the new master has drained the relay, the relay rejects changes from earlier
//     generations, which fences the old master.
//   - A node's session is a lease (see package lease). Helix waits for the lease to expire before it replaces a silent node.
//   - A former master truncates any changes that never reached the relay.
//   - There is no automatic failback. A partition keeps its new master until you run the rebalance command.
//
// # Simplifications
//
//   - The relay and Helix are single processes whose disks are never lost.
//   - Helix also stands in for ZooKeeper. While it is down, sessions expire and no requests are served.
//   - Documents are plain key-value pairs. Schemas, secondary indexes, transactions and the second data center are not modeled.
//   - Partitions don't migrate between nodes, so you can't add servers.
//
// # Injectable bugs
//
//   - promotes-undrained: a slave becomes the master without draining the relay, which loses acknowledged writes.
//   - two-masters: Helix promotes a slave before the old master has stepped down, which causes split brain.
//
// # Sources
//
//   - Qiao et al., "On Brewing Fresh Espresso: LinkedIn's Distributed Data Serving Platform" (SIGMOD 2013).
//   - Apache Helix, "Use cases at LinkedIn", for the state model and timeline consistency.
//   - EspressoSCN in the tests of github.com/linkedin/databus, for the SCN format.
//   - Auradkar et al., "Data Infrastructure at LinkedIn" (ICDE 2012), for commits and failover, as summarized in "Diving deep into
//     LinkedIn's data infrastructure" (vutr.substack.com).
package espresso
