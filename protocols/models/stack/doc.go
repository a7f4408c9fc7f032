// Package stack models a small web shop built from optional tiers: load balancers, app servers, caches, a queue and replicated databases.
// Each tier solves one problem and adds a failure mode. The model measures the trade-offs: lost orders, stale reads, latency, availability
// and cost.
//
// # Guarantees
//
// The shop as a whole guarantees nothing; what holds depends on the tiers and their settings. An order is stored on a disk before it is
// confirmed. With synchronous replication, a failover loses no confirmed order.
//
// Components in series are less available than any one of them: three at 99.9% give 99.7%. Adding machines helps only when they are
// redundant, so that one can take over from another.
//
// # What is modeled
//
//   - App servers render pages and accept orders. Without a store, each app server keeps orders on its own disk.
//   - A load balancer distributes requests in round-robin order, with nginx's passive health checks (max_fails=1, fail_timeout=10s): after
//     a timeout it skips that app server for 10 s, then tries it again with one request. Without a load balancer, clients rotate through
//     the app servers' addresses and fail over on their own.
//   - A cache holds pages for 1 minute by default. App servers use it cache-aside: they read it first, and fill it from a store after a
//     miss.
//   - A queue confirms orders immediately and delivers them to the store one at a time.
//   - Stores are databases with one leader and its replicas, as in PostgreSQL. With replication=async, the leader confirms an order before
//     replicating it. With replication=sync, it waits for one replica, however long that takes.
//   - PostgreSQL leaves failover to other tools. With failover=automatic, a replica takes over after 30 s without a heartbeat, which is
//     Patroni's default ttl. All stores but one must agree, so the new leader learns of every order that was on two stores.
//
// The metric still-waiting counts the confirmed orders in the queue, and failed-but-applied the orders that the shop has despite an error or
// a timeout.
//
// # Simplifications
//
//   - Message names, prices and timings are our own.
//   - A crashed machine is silent: requests to it time out instead of being refused.
//   - Load balancers, caches and queues add no processing time.
//   - Each order has an ID, so the shop stores it once however often it is retried. Without a store, each app server deduplicates
//     separately.
//   - Machines cannot be added during a run.
//   - Active health checks, retries with backoff, and database and broker logs are left to other engines.
//
// # Injectable bugs
//
//   - acks-early: an app server confirms an order 1 s before it forwards the order for storage.
//
// # Sources
//
//   - nginx documentation: ngx_http_upstream_module.
//   - PostgreSQL documentation: "High Availability, Load Balancing, and Replication".
//   - Patroni documentation: ttl.
//   - QNX Neutrino Cookbook: "Series calculations".
//   - Treynor, Dahlin, Rau and Beyer, "The Calculus of Service Availability".
package stack
