// The words of the sandbox's controls.

export enum Words {
  settings = "Settings",
  settingsNote = "a change reruns the incidents",
  incidents = "Incidents",
  incidentsNote = "start at the playhead",
  startOver = "Start over",
  idlePause = "Paused to save power. Press Play to continue.",
}

export const decrease = (setting: string): string => `Decrease ${setting}`;
export const increase = (setting: string): string => `Increase ${setting}`;
