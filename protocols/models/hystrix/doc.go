// Package hystrix models Hystrix, Netflix's library for isolating a service from its failing dependencies with circuit breakers, thread
// pools (bulkheads) and fallbacks. It follows the source of Hystrix 1.5.13 but does not run it. Hystrix has been in maintenance mode since
// 2018; resilience4j and Envoy's outlier detection fill the same role today.
//
// # Guarantees
//
//   - A caller stops calling a dependency whose error rate is too high, and serves a fallback instead.
//   - It tests for recovery with one trial request (a probe) at a time.
//   - Hystrix protects the caller. It guarantees nothing about the dependency.
//
// # What is modeled
//
// Opening the circuit. The rolling window has 20 buckets of 500 ms. At the end of each bucket, the circuit opens if the window holds at
// least 20 calls and at least 50% of them failed. Timeouts and thread pool rejections count as failures. Short-circuited calls are not
// counted.
//
// Closing the circuit. Once more than 5 s have passed, the next call is let through as a probe, and the circuit is half-open. Success
// closes the circuit and resets its counts; failure starts another sleep window. As in the source, any call that completes while the
// circuit is half-open decides the outcome, even one that started much earlier.
//
// Thread pools. A command runs on a thread from a fixed-size pool, and is rejected if none is free. With key=shard, each shard has its own
// command key and thread pool key.
//
// gobreaker. With rules=gobreaker, the circuit follows github.com/sony/gobreaker: it opens on the sixth consecutive failure and ignores
// calls that started before its last state change. The thread pool, timeout and fallback are unchanged.
//
// # Failures
//
//   - A call to a crashed shard is refused, or reset if it was in flight, and is an immediate FAILURE. A call to a shard that is paused,
//     unreachable or silently crashed is a TIMEOUT.
//   - As in Hystrix, a fallback has no timeout. If it calls a shard that is unreachable, it holds its semaphore permit until the
//     shard responds or the connection ends.
//
// # Configuration
//
// Event names and defaults match Hystrix's, and parameters accept its property names as aliases.
//
// The half-open state exists in 1.5.12, 1.5.13 and master. The final release, 1.5.18, is a re-release of 1.5.11: it has no half-open state,
// and restarts the sleep window when a probe starts rather than when it fails.
//
// # Simplifications
//
//   - A timeout always interrupts the thread and frees it. A real thread that cannot be interrupted, such as one in a blocking socket read,
//     stays busy for longer.
//   - Clients do not fail over to another caller.
//   - Request caching, request collapsing, semaphore isolation, thread pool queues and forcing a circuit open or closed are not modeled.
//
// # Injectable bugs
//
//   - all-probe: a half-open circuit lets every call through instead of one.
//   - keeps-window: a circuit keeps its error counts when it closes, so it opens again.
//   - no-volume: a circuit ignores the request volume threshold.
//
// # Sources
//
// The model follows HystrixCircuitBreaker, HealthCountsStream, HystrixCommandMetrics, AbstractCommand, HystrixCommandProperties and
// HystrixThreadPoolProperties in github.com/Netflix/Hystrix.
package hystrix
