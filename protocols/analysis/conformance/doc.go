// Package conformance compares the simulator with recorded runs of the real programs.
//
// The runner in protocols/realtest executes a scenario on real servers several times, and stores what it measured as a [Record] in the
// engine's folder, real/NAME.yaml. This package starts no servers. It simulates the same text ([Plans]), lists the values to compare
// ([Check]), and decides whether the two sides agree ([Check.Judge]).
//
// # What is compared
//
//   - Each expect line, and whether each `run until` reaches its goal within its limit.
//   - How long each `run until` takes.
//   - When, during each `run T`, the goals that later lines expect last changed.
//   - The result and latency of each command line.
//
// Waits and commands that begin at time 0 are not timed, because the simulated cluster is still starting and the real one is already up.
//
// # Tolerance
//
// A simulated time agrees if it lies within the range of the real times, widened by 25% and by the error of the measurement: 150 ms for
// a state that is polled and 30 ms for a latency, both divided by the record's scale. Everything else must give the same verdict or
// result in every run.
package conformance
