// Package swim models SWIM, a gossip-based protocol for group membership and failure detection. It follows HashiCorp's memberlist 0.5, the
// implementation in Consul and Nomad, with DefaultLANConfig. It does not run memberlist's code.
//
// # Guarantees
//
//   - Completeness: some member detects every failure within a bounded number of protocol periods.
//   - The load on each member does not grow with the size of the group.
//   - Accuracy is not guaranteed. A live member can be declared dead, and rejoins by refuting that.
//
// # What is modeled
//
// Failure detection. In each protocol period, a member pings one other member. If no ack arrives, it asks 3 others to probe the target
// indirectly. If there is still no ack at the end of the period, it marks the target as suspect.
//
// Dissemination. Membership updates are piggybacked on pings and acks, and are also gossiped in dedicated packets.
//
// Suspicion. A suspect can refute the suspicion by incrementing its incarnation number, which overrides every update about an older
// incarnation. Otherwise it is declared dead when the suspicion times out. Each independent confirmation shortens the timeout.
//
// Dead members. A dead member stays in the member list for 30 s and is then removed. Once the two sides of a network partition have removed
// each other, they stay separate until a join command reconnects them.
//
// # Differences from the paper
//
//   - The paper's basic protocol picks each probe target at random (targets=random).
//   - In the paper, any member that reaches a suspect can announce that it is alive.
//   - In the paper, a member that has been declared dead stays dead.
//
// # Simplifications
//
//   - Every member starts with the full member list.
//   - A packet holds up to 20 updates (not a memberlist setting).
//   - Encryption, the TCP fallback ping and graceful leave are not modeled. Neither is Lifeguard's local health score, which makes a slow
//     member slower to suspect others.
//
// # Injectable bugs
//
//   - same-incarnation: a member refutes a suspicion without incrementing its incarnation number.
//   - accuser-raises: a member increments the incarnation number of the member that it suspects.
//
// # Sources
//
//   - Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group Membership Protocol", DSN 2002.
//   - github.com/hashicorp/memberlist: state.go, suspicion.go, net.go, queue.go, util.go and config.go.
//
// To embed a Member in another engine, see NewMember.
package swim
