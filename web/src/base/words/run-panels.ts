// Text for the panels derived from a run: traces and logs.

export enum Words {
  trace = "Trace",
  traceHelp = "Distributed traces and logs: where each request spends its time",
  close = "Close the trace",
  carry = "Trace context propagation",
  headers = "Propagate context in messages only",
  timers = "Also propagate through timers",
  subject = "Also store context with the work item",
  refused = "Could not load this panel: ",
}

/** Titles for panels whose names are not descriptive enough. */
export const titles: Readonly<Record<string, string>> = { answers: "Responses", "joined-logs": "Logs", trace: "Traces", "trace-timers": "Trace, with context propagated through timers", "trace-subject": "Trace, with context stored with the work item" };
