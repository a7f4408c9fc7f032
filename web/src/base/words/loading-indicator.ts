// Text shown while a figure waits for its engine, or for its run to be simulated.

import { number } from "./numbers";

export enum Words {
  comes = "The run starts when the download finishes.",
  stands = "The download has stalled. It will resume automatically.",
  compiling = "Waiting for the server, which may still be compiling this engine.",
  starts = "Starting…",
  loaded = "Engine download progress",
  simulating = "Simulating the run…",
  simulated = "Simulation progress",
  late = "This is taking longer than usual. You can wait or start over.",
  startAgain = "Start over",
}

const megabytes = (bytes: number): string => number(bytes / 1e6, 1, true);

export const here = (have: number, of: number): string => `Engine: ${megabytes(have)} of ${megabytes(of)} MB. `;
export const simulatedTo = (now: string, goal: string): string => (goal ? `${now} of ${goal}. ` : `${now}. `);
