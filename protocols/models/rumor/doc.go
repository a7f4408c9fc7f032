// Package rumor models rumor mongering, an epidemic (gossip) protocol that spreads an update among the sites of a replicated database
// without a coordinator. It follows section 1.4, "Complex Epidemics", of the paper by Demers et al.
//
// # Guarantees
//
//   - Every rumor eventually dies out, because each site spreads it for only one period of time.
//   - A rumor reaches most sites, but not necessarily all. The number of sites that it misses, the residue, depends on the parameters.
//
// # What is modeled
//
// A site is susceptible until it receives the rumor. It is then infective: the rumor is hot, and in each 1 s cycle the site contacts one
// other site at random. A contact is unnecessary if the recipient already knew the rumor. Unnecessary contacts make the site lose interest,
// which the paper calls being removed. The variants are:
//
//   - Counter or coin. With a counter, a site loses interest after k unnecessary contacts. With a coin, it loses interest with probability
//     1/k after each one.
//   - Feedback or blind. A blind site is not told whether the recipient knew the rumor, and counts every contact as unnecessary.
//   - Push or pull. With mode=pull, every site contacts another site in each cycle and asks for its hot rumors. All requests that a site
//     serves in one cycle count as one contact, which is unnecessary if no requester needed the rumor.
//
// Two rules were fitted to the paper's tables, which no other rules reproduced:
//
//   - A site that first received the rumor in the current cycle does not count as already knowing it (news=cycle).
//   - A useful contact resets the counter to 0 (reset-counter=true). The paper's bound on traffic also implies this.
//
// # Failures
//
// A site persists the rumor. After a crash it still knows the rumor but stops spreading it. The paper does not cover this case.
//
// The metric lost-writes counts the rumor as lost once no site stores it, even if it is told again later. Sites that it missed are
// residue, not loss. Duplicate writes and stale reads are not counted.
//
// # Simplifications
//
// Anti-entropy, which would repair the missed sites, is not modeled. Neither are direct mail, death certificates, connection limits,
// hunting or the preference for nearby sites.
//
// # Injectable bugs
//
//   - forgets: a site that has lost interest treats the rumor as new when it receives it again.
//
// # Sources
//
// Demers, Greene, Hauser, Irish, Larson, Shenker, Sturgis, Swinehart and Terry, "Epidemic Algorithms for Replicated Database Maintenance",
// PODC 1987.
package rumor
