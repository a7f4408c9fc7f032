// The words of the sandbox's controls.

export enum Words {
  settings = "Settings",
  settingsNote = "a change reruns the incidents",
  incidents = "Incidents",
  runAll = "Run all incidents",
  paste = "Paste configuration",
  rerunsScenario = "a change reruns the scenario",
  notInChallenge = "Not available in a challenge. Select a node or a message to act on it.",
  doesNotApply = "This incident doesn’t apply to the cluster at this point in the run.",
  startOver = "Start over",
}

export const otherSettings = (n: number): string => (n === 1 ? "1 other setting changed" : `${n} other settings changed`);
export const decrease = (setting: string): string => `Decrease ${setting}`;
export const increase = (setting: string): string => `Increase ${setting}`;
