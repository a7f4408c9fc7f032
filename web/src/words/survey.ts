// The words of the "Run all incidents" dialog.

export enum Words {
  title = "Run all incidents",
  close = "Close",
  done = "Back to the sandbox",
  table = "Incidents, verdicts and fixes",
  incident = "Incident",
  verdict = "Verdict",
  fix = "Fix",
  running = "Running the incidents…",
  progress = "Progress",
  stop = "Stop",
  runAgain = "Run again",
  watch = "Watch",
  applyFix = "Apply and run again",
  showFiles = "Show configuration",
  showTable = "Show all incidents",
  onSandbox = "These results are for the sandbox’s current settings.",
  onChanged = "These results are for the sandbox’s current settings. They differ from your configuration, so the fixes don’t name its lines.",
  made = "Fixes applied so far. Make the same changes in your own system:",
}

export const onFiles = (ignored: number): string =>
  `These results are for your configuration.${!ignored ? "" : ignored === 1 ? " 1 line that may matter was ignored." : ` ${ignored} lines that may matter were ignored.`}`;
export const stopped = (done: number, total: number): string => (total ? `Stopped after ${done} of ${total} incidents.` : "Stopped.");
export const failed = (why: string): string => `Can’t run the incidents: ${why}`;
export const set = (settings: string): string => `Set \`${settings}\``;
export const watch = (incident: string): string => `${Words.watch}: ${incident}`;
export const applyFix = (settings: string): string => `${Words.applyFix}: ${settings}`;
