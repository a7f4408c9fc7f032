// The text of the scoreboard, the chapters and the end card.

export const Words = {
  scoreboard: "Scoreboard",
  acknowledged: "Acknowledged",
  acked: "Acked",
  failed: "Failed",
  lost: "Lost",
  duplicated: "Duplicated",
  staleReads: "Stale reads",
  stale: "Stale",
  p99Latency: "p99 latency",
  p99: "p99 (acked)",
  successesOnly: "successes only",
  degraded: "degraded",
  broken: "broken",
  chapters: "Chapters",
  previousChapter: "Previous chapter",
  nextChapter: "Next chapter",
  endOfRun: "end of run",
  replay: "Replay",
  auto: "Auto",
  autoHelp: "Slow down for key events and skip waits",
  about: "About this run",
  showWhy: "Show why",
  nextStep: "Next step",
  copyLink: "Copy link",
  startOver: "Start a fresh run",
  cannotVary: "Settings can't be changed during a challenge.",
} as const;

export const tookEffect = (count: string): string => `${count} applied`;
export const stillWaiting = (count: string): string => `${count} waiting`;
export const ofSent = (sent: string): string => `of ${sent} sent`;
export const was = (value: string): string => `was ${value}`;
export const nthOf = (n: number, all: number): string => `${n} of ${all}`;
export const slowed = (speed: string): string => `slowed to ${speed}`;
export const skips = (wait: string): string => `skips ${/^(8|1[18]\b)/.test(wait) ? "an" : "a"} ${wait} wait`;
export const rerunWith = (setting: string): string => (setting.includes("=") ? `Rerun with ${setting}` : `Rerun ${setting}`);
/** dropped lists the lines that don't apply as before. Some are still in the new scenario, text, and need only a warning. */
export const dropped = (lines: readonly { line: string; why: string }[], text: string): string =>
  lines.slice(0, 3).map((d) => `“${d.line}”${text.includes(`${d.line}\n`) ? "" : " no longer applies and was skipped"}: ${d.why}.`).join(" ") +
  (lines.length > 3 ? ` ${lines.length - 3} more affected.` : "");
