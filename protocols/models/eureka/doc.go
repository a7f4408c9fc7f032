// Package eureka models Netflix Eureka 1.10, a service registry that favors availability over consistency. It does not run Eureka's code.
//
// # Guarantees
//
//   - A lookup always returns a list of instances, although the list may be stale.
//   - One eviction run removes at most 15% of the registry, rounded up.
//   - A server evicts no instances while it is in self-preservation mode.
//
// # What is modeled
//
// Registration and renewal. An instance registers with one server and renews its lease with a heartbeat every 30 s. The server replicates
// both to its peers asynchronously, without a quorum.
//
// Fetching the registry. A caller fetches a delta every 30 s and serves lookups from its local cache, even if no server is reachable. A
// delta covers the last 3 minutes and carries a hash code, which is only a count of instances. A caller that has missed changes but has the
// right count never notices that its list is wrong.
//
// Eviction and self-preservation. Every minute, a server evicts instances whose leases have expired. If it receives no more than 85% of the
// renewals that it expects, it assumes a network problem and enters self-preservation mode. So 1 dead instance out of 10 is evicted, but 2
// out of 10 never are, and neither is 1 out of 3.
//
// Lease duration. A lease nominally lasts 90 s, but a renewal adds the duration twice, so a renewed lease lasts 180 s. A comment in Lease
// says that this bug is kept because users may depend on it. With lease-bug=false, leases behave as documented. An eviction can then run
// before a full minute of missing renewals has triggered self-preservation.
//
// Startup. The servers start in a steady state: all instances are registered, and eviction timers have random offsets. With
// preregistered=false, they start empty and do not know how many renewals to expect, so they evict nothing until the threshold is updated
// after 15 minutes. A restarted server copies a peer's registry. If it finds none, it rejects fetches for 5 minutes.
//
// Client retries. A client makes 3 attempts per request and quarantines the servers that fail. It clears the quarantine once that holds 66%
// of the servers, rounded down, so with the first 3 of 4 servers down it never reaches the fourth.
//
// The metric lost-writes is always 0. Registrations are soft state: if every server forgets one, its instance registers again at its next
// renewal, so it is only unavailable.
//
// The metric stale-reads counts lookups that return an instance after its deregistration was acknowledged, but not those that miss a
// registration. Duplicate writes are not counted.
//
// # Simplifications
//
//   - Connections are not modeled, so a request to a crashed node times out.
//   - Servers replicate to an added server once they hear from it. Running clients keep their list of servers.
//   - Eureka retries a failed replication for up to 30 s. Here, the next renewal repairs it.
//   - Not modeled: multiple applications, zones, regions, statuses other than UP, and the servers' own registrations.
//
// # Injectable bugs
//
//   - no-limit: an eviction run removes every expired instance, ignoring the eviction limit.
//   - threshold-follows: the renewal threshold is computed from the renewals received instead of those expected.
//
// # Sources
//
//   - eureka-core: AbstractInstanceRegistry, PeerAwareInstanceRegistryImpl, Lease, MeasuredRate, ResponseCacheImpl and PeerEurekaNode.
//   - eureka-client: DiscoveryClient and RetryableEurekaHttpClient.
//   - Parameter names and defaults: DefaultEurekaServerConfig and DefaultEurekaClientConfig.
package eureka
