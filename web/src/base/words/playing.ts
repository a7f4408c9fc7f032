// What a room says about its playing scenario, and about changes to it.

import type { Put } from "./put";

export enum Words {
  studentsAttempt = "A student’s attempt",
  skip = "Skip",
  stopScenario = "Stop the scenario",
  release = "Release held messages",
  dismiss = "Dismiss",
  changed = "Someone has changed this run, so it may no longer match the scenario’s description.",
  mayNotChange = "The teacher hasn’t given you permission to change this run.",
  mayNotRerun = "Incidents and settings move playback for everyone, and the teacher hasn’t given you control of playback.",
  someone = "Someone",
}

export const waitingFor = (goal: Put): string => `The scenario is waiting for “${goal}”, which no longer happens in this run. You can skip to its next line, or go on without it.`;
export const skipped = (line: Put, why: Put): string => `The scenario skipped “${line}”: ${why}.`;
export const stoppedAt = (line: Put): string => `The scenario stopped at “${line}”. After a change, that number may refer to a different message.`;
export const changedSetting = (name: Put, settings: Put): string => `${name} set ${settings}.`;
export const actionsAffected = (n: number): string =>
  `With this setting, ${n} of the run’s actions no longer ${n === 1 ? "applies" : "apply"} in full. “Start over” restores the run.`;
export const startedOver = (name: Put): string => `${name} started over.`;
export const changedScenario = (name: Put): string => `${name} changed the scenario.`;
export const notApplied = (why: Put): string => `Your action had no effect: ${why}.`;
