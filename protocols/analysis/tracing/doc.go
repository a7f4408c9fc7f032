// Package tracing derives distributed traces and logs from a run: the spans of each client operation, and each node's log lines.
// Protocols need no support for it.
//
// A span is a node's work on a request, from receiving the message to sending the response. Requests that it sends meanwhile are
// child spans, including those sent after a response or a timer resumes that work. A response is recognized by its intent
// (engine.Kind): Yes, No or Ack. It belongs to the request that its sender was handling, or else to the receiver's oldest
// outstanding request. A step that completes one of the node's own operations belongs to that operation, whatever triggered it.
//
// Heartbeats (engine.Beat) are background work and belong to no trace. A timer that is reset belongs to the span that last set it,
// unless it was a background timer: an append resets a follower's election timer, but a later election is not part of the client's
// trace. A crash cancels all timers. Work that a node resumes from disk is background work, unless its messages name their subject
// (engine.Subjecter).
//
// # Context propagation
//
// A real tracer can't see causality. Each message carries the context of its span, like the traceparent header of W3C Trace
// Context, and a [Carry] says how else context propagates. Where context is lost a new trace begins, and [Span.Cause] records the
// true parent.
package tracing
