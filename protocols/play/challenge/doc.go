// Package challenge checks whether a player's actions make a run reach a goal, given a starting scenario and a limited budget
// of actions.
//
// # Rules
//
// A challenge is a starting scenario, of which only the main branch is used, and a list of rules, one per line:
//
//	goal leader n3 term=2
//	budget crash=1 hold=2 drop=2
//	lock n3
//
// web/docs/users/writing-lessons.md lists all the rules. Only the scenario's actions before the rule from are run.
//
// # Budgets and locks
//
//   - An action on a region counts as one action and targets every node in the region.
//   - partition shares cut's budget unless it has its own. A command uses the command budget unless its name has one.
//   - drop held counts as one drop.
//   - decide is not a command, so it needs a separate budget.
//   - A message on a locked node's link may be dropped, unless the locked node sent it.
//
// # Verdicts
//
// Invariants are always checked. A run that violates one fails, unless that violation is the goal (`goal violated NAME`).
//
// [Challenge.Judge] trusts only the list of actions. It replays the starting scenario in a fresh world, applies each action at
// its time, rejects any that the rules forbid, and runs until the attempt has won or time is up.
//
// Most goals ask for something to happen, and later events can't undo that it did. A limit is only ever true so far, so it must
// also be true at the time limit, and a challenge that has one can't be won earlier. These goals are limits:
//
//   - A percentage, latency or throughput that every protocol has, such as `success >= 99%` or `p99 <= 300ms`.
//   - A consistency model or an invariant that must hold, such as `linearizable` or `not violated money`.
//   - An upper bound, a zero or a denial that is true when the player takes over, such as `lost-writes = 0` or `not crashed n1`.
//
// If a protocol's own measure must stay above a value, add `judge`.
//
// A page shows "Goal met" only after a winning verdict. Until then, a goal that is true says what is still awaited. Once all
// goals have been true together, one that is not a limit says "Achieved earlier" if it lapses.
//
// A failing verdict names the goal that was missed, the event at which the attempt came closest, and the values at that event.
// The closest event is chosen by these criteria, in order:
//
//  1. The most goals are met.
//  2. The first unmet goal is furthest down the list.
//  3. That goal's value is nearest its target. For a yes-or-no goal, the most variants with one argument left out are true.
package challenge
