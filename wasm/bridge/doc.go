// Package bridge answers a page's requests to the engines: bytes in, bytes out. One instance serves every figure of a page.
//
// A request is UTF-8 text. Its first line is a verb and its arguments, separated by spaces, and the rest is its body. The response is one
// JSON object. Package quorumlab/wasm/internal/schema lists the requests, and defines their responses.
//
// A request that can't be carried out gets {"error":{"line":N,"text":"…"}}, where N is the scenario line at fault, or 0. A request never
// panics, never takes much longer than its budget, and never leaves a session half changed.
//
// # Rooms
//
// A mirror is a session that follows a shared room's run. It answers the requests that read a run, and refuses those that change it,
// because only the room's log does that. From log version 5 the scenario plays, and story, fix, sandbox and vary work as in any session.
//
// # Programs
//
// The module script runs texts that start with a program (package protocols/script). Line numbers count from the program's first line,
// and every scenario in a response includes the program. Its work counts towards events=N, so a request may compute fewer events. An
// error in a handler or an invariant ends the run, as an event's "bad" with a "line"; the name "engine" then means an error rather than
// a violation. An error in a goal is the response to the request.
//
// # Systems
//
// The module system runs texts that start with the word system (package protocols/compose). Requests and responses name a node as its
// machine, such as log.n1 or api.2, and a message as log.n1.482. The declaration depends on the text, so it comes only with a session.
// The request judge tries all seeds itself, even with own.
//
// # Recordings
//
// In the module recorded, the text of open and check is a recording of real code, of up to 16 MiB. Requests that would change its run, or
// make other runs, fail.
//
// Node IDs are the hosts' names, and all texts are to be shown as they are. Each host has a silent start at time 0. Every later event
// is a step of the recording, and its first note or aside says what began it. Further notes that begin with "HOST logs: " are logs, and
// those of the form "HOST: name = value" are fields. A loss or refusal is an event of the kind lost. A timer is either "retransmit",
// caused by the original send, or "wake cause=unknown". The action "end" is the test ending the run. Events may follow the one that
// "ended" names, and a message that lands after the end never arrives.
//
// # Implementing a request
//
//   - Seek clamps k between the nodes' starts and the last computed event, so use w.Count() afterwards.
//   - Times are in microseconds. Read one with numberOf; s.rec.CountTo converts it to an event number, as in Count.
//   - s.rec.Trace().Event(k) is event k, from 1. Its Node is an index into w.Global().IDs, which includes clients, or
//     -1.
//   - The trace's EffectsOf ranges over what an event did. A message is an effect of kind Send or SendUnsynced,
//     whatever its Fate. That includes the engine.Closed that the simulator sends for a crashed node.
//   - Format text and errors with package say. fmt and encoding/json would make every module larger.
//   - One worker serves the whole page, so a request that simulates stops after s.budget events and responds with more.
//     Reading the trace needs no budget.
//   - If the request changes the run or needs an engine, list it in traitsOf, so that rooms and recordings refuse it.
package bridge
