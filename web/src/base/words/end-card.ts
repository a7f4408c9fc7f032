// The words of the full player's end card.

export enum Words {
  outcome = "Outcome",
  back = "Incidents and settings",
  why = "Why",
  whyHint = "select a step to go there",
  now = "now",
  next = "Next",
  rerunWithFix = "Rerun with the fix",
  anotherIncident = "Try another incident",
  watchAgain = "Watch again",
}

export const showAnswer = (label: string): string => (label ? `${label}: show the outcome` : "Show the outcome");
