// Package rpc models remote procedure calls between services over gRPC or HTTP, with the usual defenses against slow and overloaded
// servers: deadlines, retries, hedging, throttling and bounded queues. It does not run gRPC's code.
//
// # Guarantees
//
//   - A call returns by its deadline. That says nothing about the work: the server may have completed it and responded too late.
//   - No further attempt is sent for a call after its deadline expires.
//   - With idempotency keys on disk (keys=disk), a card is charged at most once per call, however often the call is retried.
//
// # What is modeled
//
//   - Topology. Many clients call concurrently. Either each service calls the next in a chain, or a client fans out to all services.
//   - Deadlines. A gRPC deadline covers all attempts of a call and is propagated as the time remaining. An HTTP timeout applies to each
//     attempt and is not propagated.
//   - Retries, with exponential backoff, server pushback and a token-based retry budget (retry throttling). Each backoff has up to 20%
//     jitter in either direction, as in the second version of gRPC's proposal A6. UNAVAILABLE and RESOURCE_EXHAUSTED are retryable; over
//     HTTP, so are 503, 429 and timeouts.
//   - Hedging: further attempts are sent while the first is still in flight, and the first successful response wins.
//   - Client-side throttling, which rejects calls locally when servers have rejected too many.
//   - Servers with a fixed number of workers and a bounded queue. The fail command makes one return errors.
//   - Operations: get, a card charge with an optional idempotency key, an update of one row with optimistic concurrency control, and a
//     resumable stream.
//
// # Failures
//
// A crashed service resets its connections and refuses new ones, so calls to it fail immediately with UNAVAILABLE. There is no keepalive,
// so only a deadline or a TCP timeout ends a call to a service that is unreachable or silently crashed, and only a deadline if it is paused.
//
// After a refused connection or a connect timeout (20 s), a gRPC channel backs off: its calls fail without being sent for 1 s, then for 1.6
// times as long each time, up to 2 min. HTTP has no connection backoff.
//
// # Lost and duplicated writes
//
// UNAVAILABLE can be returned after the work was done. A failed charge or update therefore counts as rejected only if it was never sent, or
// if every attempt got RESOURCE_EXHAUSTED. Otherwise its outcome is unknown.
//
// The metrics lost-writes, duplicate-writes and failed-but-applied count charges and updates. The disk does not record which call made a
// charge. So after a crash, duplicate-writes is a lower bound, and a duplicate can count as an equal charge that failed but took effect.
// Stale reads are not counted.
//
// # Simplifications
//
//   - There is one connection between each pair of services, and a group of clients shares one. Set order=any to simulate a connection per
//     client.
//   - After a connection backoff, the next call stands in for the connection attempt.
//   - Encryption, name resolution, flow control and HTTP/2 framing are not modeled.
//
// # Injectable bugs
//
//   - keys-in-memory: a service keeps its idempotency keys only in memory, so it charges again after a crash.
//   - fresh-deadline: a service gives each downstream call a fresh deadline, so work continues after the caller has given up.
//   - key-a-try: a caller uses a new idempotency key for each attempt, so every retry is a new charge.
//
// # Sources
//
//   - gRPC: the guide to deadlines, proposal A6 (retries, hedging and throttling), "GRPC Connection Backoff Protocol" and "Status codes and
//     their use in gRPC".
//   - Client-side throttling: "Site Reliability Engineering", chapter 21.
//   - Conditional requests: RFC 7232.
package rpc
