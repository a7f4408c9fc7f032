// The notices about starting an incident. Every page with a figure loads them, unlike the sandbox's other words.

export const unknownIncident = (name: string, valid: readonly string[]): string =>
  `This sandbox has no incident named “${name}”. Its incidents are: ${valid.join(", ")}.`;
export const rewoundTo = (time: string, reason = "It was too late for that"): string =>
  `${reason}, so the run went back to ${time.replace(" ", "\u00a0")} and starts again from there.`;
