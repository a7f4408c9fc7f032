// The words of the "Run all incidents" dialog.

export enum Words {
  title = "Run all incidents",
  close = "Close",
  done = "Back to the sandbox",
  table = "Incidents, verdicts and fixes",
  incident = "Incident",
  verdict = "Verdict",
  fix = "Fix",
  progress = "Progress",
  stop = "Stop",
  runAgain = "Run again",
  sameCaveat = "The first row’s caveat applies here too.",
  watch = "Watch",
  applyFix = "Apply and run again",
  showFiles = "Show configuration",
  showTable = "Show all incidents",
  onSandbox = "These results are for the sandbox’s current settings.",
  onChanged = "These results are for the sandbox’s current settings. They differ from your configuration, so the fixes don’t name its lines.",
  made = "Fixes applied so far. Make the same changes in your own system:",
}

export const onFiles = (assumed: readonly { key: string; value: string }[]): string =>
  `These results are for your configuration.${assumed.length ? ` They also assume ${assumed.map((a) => `\`${a.key}=${a.value}\``).join(", ")}.` : ""}`;
export const running = (done: number, total: number): string => `Running the incidents…${total ? ` ${done} of ${total} done.` : ""}`;
export const stopped = (done: number, total: number): string => (total ? `Stopped after ${done} of ${total} incidents.` : "Stopped.");
export const failed = (why: string): string => `Can’t run the incidents: ${why}`;
export const set = (settings: string): string => `Set \`${settings}\``;
export const watch = (incident: string): string => `${Words.watch}: ${incident}`;
export const applyFix = (settings: string): string => `${Words.applyFix}: ${settings}`;
