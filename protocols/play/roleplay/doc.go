// Package roleplay lets people play a protocol's nodes through the rounds of its [engine.Roleplay].
//
// A round is a pure function of a [Deal]. [Play] runs the round's scenario from the start, numbers the questions that come up for all
// seats, and applies the deal's answers. It stops at the first question that a player has yet to answer. So no engine waits, no timer
// fires while someone thinks, and everyone who has the same deal sees the same round. The protocol decides for empty seats, in routine
// cases, and once a seat has had questionsMax questions or the same one repeatsMax times.
//
// Until the round is over, [Game.Node] is all that a player may see: their node's data, and what it has sent and received. That
// includes what the protocol chose in their place.
//
// # Blame
//
// The cause of a violation is often not in its chain of events: a participant that aborts alone sends nothing. So [Game.Debrief] finds it
// by replay. It takes subsets of the choices that the engine marked as unsafe, lets the protocol decide the others, and blames each
// choice in a smallest subset that still violates an invariant, for each one that was violated. Any other unsafe choice was lucky. A
// safe choice is never blamed, even if the violation needed it.
//
// For example, in two-phase commit a participant that has voted yes times out, and its player aborts alone, which is unsafe. If the
// coordinator's player commits, which is safe after all have voted yes, the outcomes disagree. A replay with the abort as its only
// unsafe choice still violates the invariant, so the abort is blamed. Had the coordinator aborted too, it would have been lucky.
//
// The debrief also has the round as an ordinary scenario, in which each choice is a decide action.
package roleplay
