// The JSON responses that tell a run's story and drive a sandbox, as defined by wasm/bridge. Times are integer microseconds.

/** How a cluster is doing: safe and making progress (green), safe but blocked or impaired (amber), or harmed (red). */
export type Verdict = "good" | "degraded" | "broken";

/** One of an engine's own figures for the scoreboard. */
export interface Counter {
  name: string;
  value: string;
  note?: string;
  /** If present, the value is the time from then to the playhead. */
  since?: number;
  /** Absent if it is good. */
  verdict?: Verdict;
}

/** One of the causal steps that lead to an outcome. Its pins are ends on the stage, such as "n1" or "n1#log". */
export interface OutcomeStep {
  event: number;
  t: number;
  text: string;
  pins: string[];
}

/** A turning point of a run. It lasts until the next one begins. */
export interface Chapter {
  /** The key event, and its time. The first chapter begins at time 0. */
  event: number;
  t: number;
  /** It never reveals harm, and names nodes as narration does: "n1 crashes". */
  title: string;
  /** The verb of the action that begins it, if one does. */
  icon?: string;
  /** The narration that best explains the key event. */
  caption?: string;
  /** Harm that first shows in this chapter, such as "2 lost", and the event at which it does. */
  harm?: { text: string; event: number };
  /** In a sandbox: the verdict at the chapter's end, unless it is good, and the page's headline from here on, if it changes. */
  verdict?: Verdict;
  question?: string;
}

/** A client operation on the timeline. end is 0 if it never returns. lost is the time from which it counts as lost. */
export interface OpTick {
  t: number;
  end: number;
  failed?: boolean;
  lost?: number;
}

/** How a run ended. */
export interface Outcome {
  /** harm: a counter is above zero, or an invariant that the settings don't guarantee is violated. limit: the run reached a limit. failed: it is not good, but has no harm. */
  kind: "ok" | "harm" | "violated" | "limit" | "failed";
  /** Absent for a limit. */
  verdict?: Verdict;
  /** The verdict in a word or two: "Blocked". */
  label: string;
  title: string;
  /** The cause, in one to three sentences. Settings are in backticks. */
  text: string;
  /** The event that "Show why" goes to. */
  why?: number;
  steps?: OutcomeStep[];
  /** An incident of the sandbox that would end the fault. */
  recover?: { incident: number; title: string };
  /** The same fault in other protocols' sandboxes, with the names of their incidents. */
  compare?: { title: string; others: { label: string; protocol: string; incident: string }[] };
}

/** The response to `story S`, for the current branch. */
export interface Story {
  /** It is still being worked out: ask again. */
  more?: boolean;
  chapters: Chapter[];
  /** At most 200. Of a longer history, an even sample that includes the first lost operations. */
  ticks: OpTick[];
  /** In a challenge: where playback waits for the reader to act, and what has just happened there. */
  pauses?: { t: number; reason: string }[];
  /** Where playback stops. Absent in a sandbox that has had no incident, which plays on. */
  end?: number;
  /** As of end. */
  outcome?: Outcome;
}

/** The clients' totals up to a frame. p99 is absent until an operation has been acknowledged. */
export interface Score {
  sent: number;
  acknowledged: number;
  failed: number;
  p99?: number;
}

/** The response to `vary S`, whose body is settings for the cluster line: the same faults at the same times, with those settings. */
export interface Variation {
  text: string;
  /** The lines that no longer apply, and why. */
  dropped?: { line: string; why: string }[];
  /** In a room: the participant behind each action. */
  who?: number[];
}

/** The response to `fix S`. */
export interface FixSearch {
  /** Candidates are still being tried: ask again. */
  more?: boolean;
  /** The first change with which the same faults get a better verdict. settings is the body for `vary`; label names it as the real system does. */
  fix?: { settings: string; label: string };
  /** What the reruns showed, including what the fix leaves wrong. */
  says?: string;
}

/** The result of one incident, or of several that only do harm together. */
export interface SurveyRow {
  title: string;
  /** none: the incident doesn't apply, or a limit cut its run short. */
  verdict: Verdict | "none";
  /** The end card's label, title and text. */
  label: string;
  answer: string;
  detail?: string;
  notes?: string[];
  fix?: FixSearch["fix"];
  says?: string;
  /** The scenario of its run. */
  text?: string;
}

/** The response to `survey S`, which runs all of a sandbox's incidents on a session's settings. */
export interface SurveyProgress {
  /** Ask again. */
  more?: boolean;
  /** In incidents. */
  done: number;
  total: number;
  /** All rows so far. */
  rows: SurveyRow[];
  /** At the end: what the rows add up to, in a sentence. */
  summary?: string;
}

export interface SandboxDecl {
  question: string;
  settings: { param: string; name: string; choices: string[] }[];
  incidents: { name: string; title: string; icon: string }[];
  /** Why an incident that comes too late rewinds the run. */
  rewindReason?: string;
  warmup: number;
  settle: number;
}

/** The response to `sandbox S K`. `incident S K T I` applies incident I after event K at time T, and responds like `act`. */
export interface SandboxState {
  /** The value of each declared setting, in order. */
  values: string[];
  /** Whether each declared incident applies after event K. */
  available: boolean[];
}
