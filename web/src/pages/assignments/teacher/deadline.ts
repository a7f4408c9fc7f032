// A deadline in a datetime-local input, which shows minutes in the browser's time zone.

import * as Say from "../../../base/words/assign";

const minute = 60_000, day = 86_400_000;
/** The server accepts a deadline up to a year ahead. */
const longest = 365 * day;

/** The local date and time, as in 2026-03-06T17:00:59. */
export const localTime = (ms: number): string => new Date(ms - new Date(ms).getTimezoneOffset() * minute).toISOString().slice(0, 19);

export const inputValue = (ms: number): string => localTime(ms).slice(0, 16);

/** The last value that the server accepts at this time. */
export const latestValue = (now: number): string => inputValue(now + longest - minute);

/** The end of the day, a week from now. */
export function defaultDeadline(now: number): number {
  const d = new Date(now);
  return new Date(d.getFullYear(), d.getMonth(), d.getDate() + 7, 23, 59).getTime();
}

/** A deadline includes its whole minute, so that work handed in at 17:00 is never late for a deadline of 17:00. */
export const deadlineOf = (value: string): number => new Date(value).getTime() + minute - 1;

/** The value of a date input. */
export const dateValue = (ms: number): string => localTime(ms).slice(0, 10);

export const endOfDay = (date: string): number => deadlineOf(`${date}T23:59`);

export const zoneNote = (): string => Say.zone(new Intl.DateTimeFormat().resolvedOptions().timeZone.replaceAll("_", " "));
