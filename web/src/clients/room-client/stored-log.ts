// Stores the logs of ended rooms in this browser, because the server deletes a room some days after the last participant
// leaves.

import type { Entry } from "./frames";

export interface StoredLog {
  /** The participant who stored the log; 0 for a visitor who arrived after the room ended. */
  readonly me: number;
  readonly log: readonly Entry[];
}

const prefix = "ql-log-";
/** Maximum number of stored rooms. Logs can be large. */
const maxRooms = 5;

/** Returns the storage key for a join code, ignoring case and spacing. */
const key = (code: string): string => prefix + code.toUpperCase().replace(/[^A-Z0-9]/g, "");

export function keepLog(code: string, kept: StoredLog): void {
  try {
    const others = Object.keys(localStorage).filter((k) => k.startsWith(prefix) && k !== key(code)), when = (k: string): number => Number(localStorage.getItem(k)?.split(" ", 1)[0]);
    for (const old of others.sort((a, b) => when(b) - when(a)).slice(maxRooms - 1)) localStorage.removeItem(old);
    localStorage.setItem(key(code), `${Date.now()} ${JSON.stringify(kept)}`);
  } catch {
    // Storage is full or unavailable. The server still has the log for some days.
  }
}

export function keptLog(code: string): StoredLog | undefined {
  try {
    const text = localStorage.getItem(key(code));
    return text ? (JSON.parse(text.slice(text.indexOf(" "))) as StoredLog) : undefined;
  } catch {
    return undefined;
  }
}
