// Package generals is a model of the Two Generals problem, also called the coordinated attack problem. Two generals win only if both
// attack at dawn, and they can communicate only by messengers, who may be captured. It shows why no number of acknowledgments lets two
// nodes be certain of acting together over a link that can lose messages.
//
// # What is modeled
//
//   - The command attack makes n1 propose an attack at the next dawn. Further commands before that dawn share the plan.
//   - The generals exchange a handshake of a fixed length, set by the parameter messages. Message 1 carries the plan, and each later
//     message acknowledges the one before it.
//   - A general attacks if every message addressed to it has arrived before dawn. The command returns n1's decision.
//   - With messengers=m, each message is sent m times, and one copy is enough.
//
// # Guarantees
//
// If every message arrives in time, both generals attack. If any message but the last is lost, neither does.
//
// If the last message is lost, its sender attacks alone, because it can't tell that run from the one in which the message arrives.
// The model checker finds this run for every length k, in k+1 steps:
//
//	quorumlab check generals --param messages=10
//
// That covers this family of protocols. The general proof applies the same argument to any protocol: remove the last message of a
// run in which both attack, and repeat until none is left.
//
// A lone attack is counted, and the run continues. With require-agreement=true, as in the model checker's default cluster, it ends the run.
//
// # Sending many messengers
//
// Redundancy makes a lone attack unlikely, but not impossible. With messages=1, and each of m messengers captured independently with
// probability p, n1 attacks alone with probability p to the power of m. A network partition captures them all.
//
// # Simplifications
//
// The generals never crash or lie, and their clocks agree on when dawn is. The problem is unsolvable even so. A general who is paused
// at dawn acts when it resumes, and that counts as acting at dawn.
//
// # Sources
//
//   - Kleppmann, Distributed Systems lecture notes, University of Cambridge, "The two generals problem".
package generals
