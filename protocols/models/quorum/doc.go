// Package quorum models leaderless replication with read and write quorums, the technique behind Dynamo-style databases. One register is
// stored on N replicas. Clients contact them directly: a write waits for W acknowledgments, and a read for R responses.
//
// # Guarantees
//
//   - If R+W > N, every read quorum overlaps every write quorum, so a read that starts after a write is acknowledged returns that value or a
//     newer one. While a write is in progress, one read may see it and a later read may miss it. The register is regular but not
//     linearizable.
//   - With repair=before as well, a read writes its result back to W replicas before it returns. The register is then linearizable, provided
//     that versions come from a quorum (versions=asked) or there is only one writer.
//   - If R+W ≤ N, staleness is only probabilistically bounded. The experiments ssd, disk, regions and versions compare the model with the
//     results of Bailis et al.
//
// # What is modeled
//
//   - versions=clock takes versions from the clients' clocks. With clock skew, a newer write can lose to an older one.
//   - repair=after is asynchronous read repair. Replicas converge, but a read that arrives before the repair can still return the old value.
//   - sloppy=true enables sloppy quorums: a fallback node replaces a replica that times out, so quorums may not overlap.
//
// The goal linearizable checks the clients' history against a single register. The monitor regular is always checked, but is guaranteed
// only if R+W > N, without clock versions or sloppy quorums. The audit counts a write as lost once no read quorum can return
// it, even if a replica still stores it. It also counts stale reads and timed-out writes that took effect, but not duplicate writes.
//
// # Simplifications
//
// Multiple keys, membership changes and hinted handoff are not modeled.
//
// # Injectable bugs
//
//   - counts-old-answers: a client counts a late response to an earlier request toward its current quorum.
//   - forgets: a replica acknowledges a write before it is on disk.
//
// # Sources
//
//   - Lamport, "On Interprocess Communication" (1986), for regular registers.
//   - Attiya, Bar-Noy and Dolev, "Sharing Memory Robustly in Message-Passing Systems" (JACM 42, 1995).
//   - Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums" (PVLDB 5, 2012).
package quorum
