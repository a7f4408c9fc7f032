// Package inspect answers questions about a recorded run of a system: its end-to-end results, the path of one request, and what one part
// looks like on its engine's own stage.
//
// The causes of events don't give a request's path, since one message may carry a batch of requests. Instead a [Journal] replays the run
// and files what each machine does under the request's ID: the handlers and calls that run for it, and the disk writes that contain it.
// A write that doesn't contain the ID shows only as the call that made it.
//
// For example, a service sends the request o7 to Kafka. [Journal.Path] for "o7" then has the service's handler and its call, the
// partition leader's append, and each follower's copy, although the followers may have fetched o7 in one batch with other records.
// [ResultsOf] gives the totals of the run instead, and a [Trial] runs a text to its [Verdict], a budget of events at a time.
//
// Texts name machines by their IDs. Pass them through [engine.System.Display].
package inspect
