// Package board models a replicated message board that displays posts in timestamp order, to compare Lamport clocks with physical clocks.
// It is a minimal example of a clock ordering an effect before its cause. It follows Lamport's example of a "person who issues a request A
// on a computer A, and then telephones a friend in another city to have him issue a request B on a different computer B".
//
// # Guarantees
//
//   - With timestamps=lamport, the clock condition holds: a post has a later timestamp than every post that its author or its server knew
//     about. Timestamps come from the server's Lamport clock, and every message carries its sender's clock, including phone calls.
//   - With timestamps=clock, timestamps come from the server's physical clock. The clock condition is checked but not guaranteed.
//
// # What is modeled
//
// A client sends a post to its own server, which timestamps it and copies it to the other servers. Once the client has the timestamp, it
// can phone another client. After a short delay, that client posts a reply on its own server.
//
// # Simplifications
//
//   - Links are reliable, and crash recovery is not modeled.
//   - Clients do not read the board. They learn about posts only by writing them, from their server's responses and from calls.
//
// # Audit
//
// The metric lost-writes counts acknowledged posts that no server has, and of which no copy is in flight. Stale reads are not counted.
//
// # Injectable bugs
//
//   - silent-calls: a call does not carry the caller's Lamport clock, just like a real phone call. The reply can then get an earlier
//     timestamp than the original post, as in the paper.
//
// # Sources
//
//   - Lamport, Time, Clocks, and the Ordering of Events in a Distributed System, CACM 21, 1978, section "Anomalous Behavior".
package board
