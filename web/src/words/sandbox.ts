// The words of the sandbox's controls.

export enum Words {
  settings = "Settings",
  settingsNote = "a change reruns the incidents",
  incidents = "Incidents",
  startOver = "Start over",
  idlePause = "Paused to save power. Press Play to continue.",
}

export const unknownIncident = (name: string, valid: readonly string[]): string =>
  `This sandbox has no incident named “${name}”. Its incidents are: ${valid.join(", ")}.`;
export const rewoundTo = (time: string): string =>
  `This incident has to come earlier, so the run went back to ${time.replace(" ", "\u00a0")}. What you saw after that time no longer happens.`;
export const decrease = (setting: string): string => `Decrease ${setting}`;
export const increase = (setting: string): string => `Increase ${setting}`;
